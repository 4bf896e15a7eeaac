using System.Net;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.Live.Pages;
using Massif.WebConsole.Rules.Pages;

namespace Massif.WebConsole.Tests;

/// <summary>Eve takes all that a console gives her, and Ann is still served.</summary>
public sealed class UserShareTests
{
    [Fact]
    public async Task Open_pages_are_left_for_others()
    {
        await using var team = await TestTeam.StartAsync(pagesMax: 4);
        using var ann = await team.SignInAsync("ann", PersonRole.Administrator);
        var cookies = new CookieContainer();
        using var eve = new HttpClient(new SocketsHttpHandler { CookieContainer = cookies, UseProxy = false });
        var key = TestTeam.KeyOf(await team.AddAsync("eve", PersonRole.Viewer));
        var form = new { key, password = TestTeam.Password };
        using var joined = await eve.PostAsJsonAsync(new Uri(team.Console.Address, "/join/password"), form);
        var page = new Uri(team.Console.Address, "/topology");
        await using var first = await PageConnection.OpenAsync(eve, page, cookies);
        await using var second = await PageConnection.OpenAsync(eve, page, cookies);
        await using var third = await PageConnection.OpenAsync(eve, page, cookies);

        using var refused = await eve.GetAsync(page);
        using var served = await ann.GetAsync(page);
        Assert.Equal((HttpStatusCode.ServiceUnavailable, HttpStatusCode.OK), (refused.StatusCode, served.StatusCode));
    }

    [Fact]
    public async Task Live_streams_are_left_for_others()
    {
        await using var replicas = await TestReplicas.StartAsync();
        using var client = new VotingClient(replicas.Options);
        await using var streams = new LiveStreams(client);
        var hoarded = Enumerable.Range(0, 5).Select(i => Open("eve", $"host.name == h{i}")).OfType<LiveStream>().ToList();
        Assert.NotNull(Open("ann", "host.name == web"));
        streams.Close(hoarded[0]);
        Assert.NotNull(Open("eve", "host.name == db"));

        LiveStream? Open(string user, string where) => streams.Open(new(client, new Named(user)), where);
    }

    [Fact]
    public async Task Live_streams_of_a_tenant_take_none_of_the_providers()
    {
        await using var replicas = await TestReplicas.StartAsync();
        using var client = new VotingClient(replicas.Options);
        await using var streams = new LiveStreams(client);
        var hoarded = Enumerable.Range(0, 5).Select(i => Open($"acme/eve{i}")).OfType<LiveStream>().ToList();
        Assert.Equal(LiveStreams.Most, hoarded.Count);
        Assert.NotNull(Open("ann"));

        LiveStream? Open(string user) => streams.Open(new(client, new Named(user)), "");
    }

    [Fact]
    public async Task Rule_tests_are_left_for_others()
    {
        var runs = new TestRuns(TimeProvider.System);
        var end = new TaskCompletionSource<int>();
        var hoarded = Enumerable.Range(0, 10).Select(_ => runs.RunAsync("eve", _ => end.Task, default)).ToList();
        Assert.Equal((7, null), await runs.RunAsync("ann", _ => Task.FromResult(7), default));
        end.SetResult(0);
        await Task.WhenAll(hoarded);
    }

    [Fact]
    public void Samples_for_completion_are_left_for_others()
    {
        var samples = new FieldSamples(TimeProvider.System);
        var never = new TaskCompletionSource<IReadOnlyList<FieldSummary>>();
        for (var i = 0; i < 10; i++) _ = samples.GetAsync("eve", i, () => never.Task);
        Assert.True(samples.GetAsync("eve", "more", () => never.Task).IsCompleted); // Without fields.
        Assert.False(samples.GetAsync("ann", "key", () => never.Task).IsCompleted);
    }

    [Fact]
    public async Task Password_checks_are_left_for_other_addresses()
    {
        using var passwords = new Passwords();
        using var leave = new CancellationTokenSource();
        var flood = Enumerable.Range(0, 100).Select(_ => passwords.EnterAsync("eve", leave.Token)).ToList();
        var waiting = passwords.EnterAsync("ann", default);
        await leave.CancelAsync();
        (await flood[0])!.Dispose();
        using var turn = await waiting;
        Assert.NotNull(turn);
    }

    [Fact]
    public async Task Exports_of_evidence_alternate_between_users()
    {
        var order = new List<string>();
        var start = new TaskCompletionSource();
        await Task.WhenAll([.. Enumerable.Range(0, 5).Select(_ => ExportAsync("hoarder")), ExportAsync("other"), StartAsync()]);
        Assert.Equal(1, order.IndexOf("other"));

        Task StartAsync() => Task.Run(start.SetResult);

        Task ExportAsync(string user) => RecordDownload.InTurnAsync(user, async () =>
        {
            await start.Task;
            order.Add(user);
            return 0;
        });
    }

    [Fact]
    public void Many_sign_ins_end_only_the_sessions_of_their_user()
    {
        var directory = Directory.CreateTempSubdirectory("massif-sessions-");
        using var sessions = new Sessions(directory.FullName, TimeProvider.System, null);
        var secret = sessions.Begin("ann", "browser", "192.0.2.1");
        for (var i = 0; i < 22; i++) sessions.Begin("eve", "browser", "192.0.2.2");
        Assert.Equal(20, sessions.Of("eve").Count);
        Assert.NotNull(sessions.Find(secret));
        directory.Delete(recursive: true);
    }

    private sealed class Named(string name) : CurrentUser
    {
        public override string Name => name;

        public override IReadOnlyList<string>? Channels => null;

        public override string Signer => name;

        public override bool MayDecide(string kind) => false;
    }
}
