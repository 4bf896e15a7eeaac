using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Massif.Domain;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core.Tests;

/// <summary>An attacker with the certificates of cores takes all that the API gives, and an operator is still answered.</summary>
public sealed class ApiClientTests : IAsyncLifetime, IDisposable
{
    private readonly ApiDomain _domain = new();
    private readonly FakeReplica _replica = new("core1");
    private readonly CancellationTokenSource _timeout = new(Wait.Hang);
    private readonly List<IDisposable> _open = [];
    private CoreApi _api = null!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _api.DisposeAsync();

    public void Dispose()
    {
        foreach (var one in _open) one.Dispose();
        _timeout.Dispose();
        _domain.Dispose();
    }

    [Fact]
    public async Task Live_streams_are_left_for_others()
    {
        var limits = PatientLimits.Value;
        await StartAsync(limits);
        var answers = new List<HttpResponseMessage>();
        for (var i = 0; i < limits.StreamsMax; i++) answers.Add(await AskAsync(Core(2), "/v1/stream/feed"));
        Assert.Equal(limits.StreamsPerClientMax, answers.Count(answer => answer.IsSuccessStatusCode));
        Assert.Equal("limit of 4 live streams per client reached by core/core2", await ErrorOfAsync(answers[^1]));
        Assert.Equal(limits.StreamsMax - limits.StreamsPerClientMax, _api.Refused["client_streams"]);
        Assert.True((await AskAsync(_domain.Operator(), "/v1/stream/feed")).IsSuccessStatusCode);
        Assert.True((await AskAsync(Core(3), "/v1/stream/feed")).IsSuccessStatusCode);

        answers[0].Dispose(); // A stream that ends gives its place back.
        await Wait.UntilAsync(async () => (await AskAsync(Core(2), "/v1/stream/feed")).IsSuccessStatusCode, () => "No place came back.");
    }

    /// <summary>Whoever has the key of the CA can make a certificate for any name. All these names together count as one client.</summary>
    [Fact]
    public async Task Operators_that_nobody_knows_share_what_one_client_gets()
    {
        var limits = PatientLimits.Value;
        await StartAsync(limits);
        var answers = new List<HttpResponseMessage>();
        for (var i = 0; i < limits.StreamsMax; i++)
            answers.Add(await AskAsync(_domain.Certificate("operator", $"g{i}"), "/v1/stream/feed"));
        Assert.Equal(limits.StreamsPerClientMax, answers.Count(answer => answer.IsSuccessStatusCode));
        Assert.True((await AskAsync(Core(2), "/v1/stream/feed")).IsSuccessStatusCode);
    }

    /// <summary>A faulty core may have a restart that an operator signed and gave up.</summary>
    [Fact]
    public async Task Only_an_operator_of_the_domain_gives_a_restart()
    {
        await StartWithOperatorAsync();
        _replica.Lie = status => status with { AgreementTrouble = "2 of 4 cores lost their votes" };
        var decision = new SignedText(DecisionKind.Domain, 1, "ann", DateTimeOffset.UnixEpoch, "name: x\n", new byte[64]).ToBytes();
        byte[] body = [.. new byte[32], .. BitConverter.GetBytes(decision.Length), .. decision, .. "state"u8];
        // To name its state, a core writes all of it, after each cut again.
        Assert.Equal(HttpStatusCode.Forbidden, (await AskAsync(Core(2), "/v1/restart-point")).StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, (await AskAsync(Core(2), "/v1/restart-state")).StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, await PostAsync(Core(2), body));
        await Assert.ThrowsAsync<HttpRequestException>(() => AskAsync(_domain.Certificate("operator", "ghost"), "/v1/restart-point"));

        Assert.Equal(HttpStatusCode.OK, (await AskAsync(_domain.Operator(), "/v1/restart-point")).StatusCode);
        Assert.Equal("state", await (await AskAsync(_domain.Operator(), "/v1/restart-state")).Content.ReadAsStringAsync());
        Assert.Equal(HttpStatusCode.Conflict, await PostAsync(_domain.Operator(), body));
        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(_domain.Operator(), body[..40]));
        Assert.Equal(("operator", "name: x\n"), (_replica.Restarts.Single().Sender, _replica.Restarts.Single().Decision.Text));

        async Task<HttpStatusCode> PostAsync(X509Certificate2 who, byte[] what)
        {
            using var client = TestHttp.Client(_api.Endpoint, who);
            using var content = new ByteArrayContent(what);
            using var answer = await client.PostAsync(new Uri("/v1/restart", UriKind.Relative), content, _timeout.Token);
            return answer.StatusCode;
        }
    }

    /// <summary>A restart may have 512 MiB, and the certificate of an operator who may decide nothing is enough to send one.</summary>
    [Fact]
    public async Task While_the_cores_can_agree_a_restart_is_refused_before_it_is_read()
    {
        await StartWithOperatorAsync();
        using var client = TestHttp.Client(_api.Endpoint, _domain.Operator());
        using var body = new MemoryStream(new byte[5_000]);
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri("/v1/restart", UriKind.Relative));
        request.Content = new StreamContent(body);
        request.Headers.ExpectContinue = true; // The client sends the body when the server begins to read it.
        using var answer = await client.SendAsync(request, _timeout.Token);
        Assert.Equal((HttpStatusCode.Conflict, 0), (answer.StatusCode, body.Position));
    }

    [Fact]
    public async Task Connections_are_left_for_others()
    {
        await StartAsync(PatientLimits.Value with { ConnectionsMax = 8, ConnectionsPerClientMax = 2 });
        var held = new List<HttpResponseMessage>();
        for (var i = 0; i < 2; i++) held.Add(await AskAsync(Core(2), "/v1/stream/feed"));
        Assert.All(held, answer => Assert.True(answer.IsSuccessStatusCode));
        for (var i = 0; i < 6; i++) await Assert.ThrowsAsync<HttpRequestException>(() => AskAsync(Core(2), "/v1/status"));
        Assert.InRange(_api.Refused["client_connections"], 6, long.MaxValue); // An HTTP client tries more than once.
        Assert.True((await AskAsync(Core(3), "/v1/status")).IsSuccessStatusCode);
        Assert.True((await AskAsync(_domain.Operator(), "/v1/status")).IsSuccessStatusCode);

        held[0].Dispose(); // A connection that ends gives its place back.
        await Wait.UntilAsync(IsServedAsync, () => "No place came back.");

        async Task<bool> IsServedAsync()
        {
            try
            {
                return (await AskAsync(Core(2), "/v1/status")).IsSuccessStatusCode;
            }
            catch (HttpRequestException)
            {
                return false;
            }
        }
    }

    [Fact]
    public async Task Operators_and_cores_do_not_share_connections_and_streams()
    {
        await StartAsync(PatientLimits.Value with { ConnectionsMax = 2, StreamsMax = 2 });
        for (var i = 0; i < 2; i++) Assert.True((await AskAsync(Core(2), "/v1/stream/feed")).IsSuccessStatusCode);
        for (var i = 0; i < 2; i++) Assert.True((await AskAsync(_domain.Operator(), "/v1/stream/feed")).IsSuccessStatusCode);
        await Assert.ThrowsAsync<HttpRequestException>(() => AskAsync(_domain.Operator(), "/v1/status"));
        Assert.True((await AskAsync(Core(3), "/v1/stream/feed")).IsSuccessStatusCode);
    }

    [Fact]
    public async Task Turns_in_which_answers_are_made_are_left_for_others()
    {
        var limits = PatientLimits.Value;
        await StartAsync(limits);
        _replica.Deliver(1, FakeReplica.Logins(0, 2));
        var page = await (await AskAsync(_domain.Operator(), "/v1/alarms")).Content.ReadAsStringAsync(_timeout.Token);
        var id = JsonElement.Parse(page).GetProperty("alarms")[0].GetProperty("alarm").GetProperty("id").GetString();

        var disk = new TaskCompletionSource();
        _replica.SlowDisk = disk.Task;
        var slow = Enumerable.Range(0, limits.AnswersAtOnce).Select(_ => AskAsync(Core(2), $"/v1/alarms/{id}/events")).ToArray();
        await Wait.UntilAsync(() => _replica.AlarmQuestions == slow.Length);
        Assert.True((await AskAsync(_domain.Operator(), "/v1/status")).IsSuccessStatusCode);
        Assert.True((await AskAsync(Core(3), "/v1/status")).IsSuccessStatusCode);
        Assert.DoesNotContain(slow, answer => answer.IsCompleted);
        disk.SetResult();
        Assert.All(await Task.WhenAll(slow), answer => Assert.True(answer.IsSuccessStatusCode));
    }

    [Fact]
    public async Task Only_operators_search()
    {
        await StartAsync(PatientLimits.Value);
        const string Search = "/v1/search?first=1&last=1";
        Assert.Equal(HttpStatusCode.Forbidden, (await AskAsync(Core(2), Search)).StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await AskAsync(_domain.Operator(), Search)).StatusCode); // It has no archive.
    }

    private async Task StartWithOperatorAsync()
    {
        using var keys = NodeKeys.Create();
        var domain = _domain.With(new DomainOperator("operator", OperatorRole.Admin, keys.Public.Signature));
        await StartAsync(PatientLimits.Value, new(domain, _domain.Authority));
    }

    private async Task StartAsync(CoreApiLimits limits, DomainTrust? trust = null) =>
        _api = await CoreApi.StartAsync(
            OwnAddress.AnyPort, _domain.Identity("core1"), trust ?? _domain.Trust, _replica, limits, cancel: _timeout.Token);

    private X509Certificate2 Core(int number) => _domain.Certificate("core", $"core{number}");

    /// <summary>Asks over a connection of its own, and returns when the head of the answer is there.</summary>
    private async Task<HttpResponseMessage> AskAsync(X509Certificate2 certificate, string path)
    {
        var client = TestHttp.Client(_api.Endpoint, certificate);
        lock (_open) _open.Add(client);
        var response = await client.GetAsync(new Uri(path, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, _timeout.Token);
        lock (_open) _open.Add(response); // Otherwise the garbage collector may close the connection of a stream.
        return response;
    }

    private async Task<string?> ErrorOfAsync(HttpResponseMessage answer)
    {
        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        return JsonElement.Parse(await answer.Content.ReadAsStringAsync(_timeout.Token)).GetProperty("error").GetString();
    }
}
