using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Collectors.Credentials;
using Massif.Mis.Edge.Collectors.Http;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>A feed with page tokens, several events in a record, and delegated credentials.</summary>
public sealed class GoogleTests : IAsyncLifetime, IDisposable
{
    private const string Account = "massif@project.iam.example";

    private static readonly RSA Key = RSA.Create(2048);

    private readonly GoogleMock _google = new();
    private readonly PollerRig _rig;

    public GoogleTests() => _rig = RigOf("");

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _google.DisposeAsync();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Each_event_of_an_activity_arrives_once_also_hours_late()
    {
        var first = _google.Now;
        _google.Add("1", first, "login_verification", "login_failure");
        _google.Add("2", first.AddSeconds(-1), "logout");
        _google.Add("2", first.AddSeconds(-1), "login_success");
        await _rig.CatchUpAsync();
        _rig.Pass(TimeSpan.FromMinutes(60));
        _google.Add("3", first.AddHours(-10), "2sv_disable");
        await _rig.CatchUpAsync();
        Assert.Equal("2 2 1 1 3", _rig.Values("id.uniqueQualifier"));
        Assert.Equal($"google.workspace login failure alice@corp.example 203.0.113.9 {MockService.Iso(first)}", _rig.Parsed(3));
        Assert.Equal(2, _google.IssuedTokens);
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 180)] // The service is late.
    [InlineData(600, 180)] // The edge was stopped.
    public async Task Failures_and_a_success_in_one_poll_raise_the_alarm(int pauseMinutes, int ageMinutes)
    {
        if (pauseMinutes > 0) await _rig.CatchUpAsync();
        _rig.Pass(TimeSpan.FromMinutes(pauseMinutes));
        var success = _google.Now.AddMinutes(-ageMinutes);
        for (var i = 1; i <= 8; i++) _google.Add($"{i}", success.AddMilliseconds(-100 * i), "login_failure");
        _google.Add("in", success, "login_success");
        for (var poll = 0; _rig.Messages.Messages.Count == 0 && poll < 7; poll++)
        {
            await _rig.CatchUpAsync();
            _rig.Pass(TimeSpan.FromMinutes(10));
        }

        Assert.Equal(["live"], _rig.GuessingAlarms());
    }

    [Theory]
    [InlineData(840, 0)]
    [InlineData(1, 1)]
    public async Task The_downloads_of_a_day_are_no_burst_in_the_first_poll(int everySeconds, int alarms)
    {
        using var rig = RigOf(", logs: [drive]");
        _google.PageSize = 40;
        for (var i = 0; i < 100; i++) _google.Download($"{i}", _google.Now.AddSeconds(-i * everySeconds));
        await rig.CatchUpAsync();
        Assert.Equal(100, rig.Messages.Messages.Count);
        Assert.Equal(alarms, ShippedRuleRun.AlarmsOf("google.yaml", "workspace-files-downloaded", rig.Messages, _google.Now).Count);
    }

    [Fact]
    public async Task Records_that_wait_for_older_ones_survive_a_failed_page_and_a_crash()
    {
        for (var i = 0; i < 6; i++) _google.Add($"{i}", _google.Now.AddSeconds(-i), "logout");
        _google.Fault = request => request.Query["pageToken"] == "2" ? new(500, "") : null;
        await _rig.FailAsync(CollectorFailure.Response, "500");
        _rig.Kill();
        using var crash = new CancellationTokenSource();
        _google.Fault = request =>
        {
            if (request.Query["pageToken"] == "4") crash.Cancel();
            return null;
        };
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _rig.RoundAsync(crash.Token));
        _rig.Kill();
        await _rig.CatchUpAsync();
        Assert.Equal("1 0 5 4 3 2", _rig.Values("id.uniqueQualifier"));
    }

    [Fact]
    public async Task Only_so_many_records_wait_for_older_ones()
    {
        var large = new string('x', PollerOptions.HeldBytesMax / 2);
        for (var i = 0; i < 4; i++) _google.Add($"{i}", _google.Now.AddSeconds(-i), i < 2 ? large : "logout");
        await _rig.CatchUpAsync();
        var ids = _rig.Messages.Texts.Select(text => text.Split("\"uniqueQualifier\": \"")[1][0]);
        Assert.Equal("1032", string.Concat(ids));
    }

    [Fact]
    public async Task An_error_with_status_200_is_no_empty_page_and_a_used_quota_is_no_missing_permission()
    {
        _google.Fault = request => request.Method == "GET" ? new(200, """{"error":{"message":"Backend Error"}}""") : null;
        await _rig.FailAsync(CollectorFailure.Response, "Backend Error");
        _google.Fault = request => request.Method == "GET" ? new(403, """{"error":{"message":"User Rate Limit Exceeded"}}""") : null;
        await _rig.FailAsync(CollectorFailure.Throttled, "403");
    }

    [Fact]
    public async Task Wrong_keys_and_a_missing_delegation_are_named()
    {
        _google.Fault = _ => new(401, """{"error":"unauthorized_client","error_description":"Client is unauthorized"}""");
        await _rig.FailAsync(CollectorFailure.Authentication, "admin@corp.example: unauthorized_client");
        _google.Fault = _ => new(200, "<html>");
        await _rig.FailAsync(CollectorFailure.Authentication, "no token");
        (string Text, string Cause)[] keys =
        [
            ("a token", "not JSON"), ("{}", "lacks client_email"), (KeyFile("ftp://127.0.0.1/token"), "token_uri"),
            ($$"""{"client_email":"a","private_key":"b","token_uri":"{{_google.Url}}"}""", "invalid private_key"),
        ];
        foreach (var (text, cause) in keys)
        {
            await File.WriteAllTextAsync(_rig.SecretFile, text);
            await _rig.FailAsync(CollectorFailure.Authentication, cause);
        }
    }

    [Fact]
    public async Task Without_a_key_the_machines_identity_has_the_assertion_signed()
    {
        var options = new GoogleDelegation("admin@corp.example", GoogleDefinition.Scope, KeyFile: null, Account)
        {
            SigningUrl = new(_google.Url),
            TokenUrl = new($"{_google.Url}/token"),
        };
        var secrets = new Secrets();
        using var transport = new ServiceTransport(_rig.Options, secrets, _rig.Time);
        var issuer = new GoogleKeylessIssuer(options, new(transport, secrets, _rig.Time), secrets, _rig.Time)
        {
            GetOwnToken = _ => Task.FromResult("token-of-the-machine"),
        };
        Assert.StartsWith("access-secret", (await issuer.IssueAsync(default)).Token, StringComparison.Ordinal);
    }

    private static string KeyFile(string tokenUrl) => JsonSerializer.Serialize(
        new { type = "service_account", client_email = Account, private_key = Key.ExportPkcs8PrivateKeyPem(), token_uri = tokenUrl });

    private PollerRig RigOf(string more) => new(
        _google, $"type: google, url: '{_google.Url}', admin: admin@corp.example, key_file: secret{more}", KeyFile($"{_google.Url}/token"));

    private sealed class GoogleMock : PeriodMock
    {
        public void Add(string id, DateTimeOffset time, params string[] events) => Store("login", time, $$"""
            {
              "kind": "admin#reports#activity",
              "id": {"time": "{{Iso(time)}}", "uniqueQualifier": "{{id}}", "applicationName": "login", "customerId": "C1"},
              "actor": {"email": "alice@corp.example"},
              "events": [ {{string.Join(" , ", events.Select(name => $"{{\"type\": \"login\", \"name\": \"{name}\"}}"))}} ],
              "ipAddress": "203.0.113.9"
            }
            """);

        public void Download(string id, DateTimeOffset time) => Store("drive", time, $$"""
            {"id":{"time":"{{Iso(time)}}","uniqueQualifier":"{{id}}","applicationName":"drive"},"actor":{"email":"alice@corp.example"},
             "events":[{"name":"download","parameters":[{"name":"doc_id","value":"{{id}}"}]}]}
            """);

        protected override MockResponse Respond(MockRequest request)
        {
            if (request.Url.AbsolutePath == "/token")
                return IsValid(request.Form["assertion"]!) ? IssueToken() : Error(400, "invalid_grant");
            if (Uri.UnescapeDataString(request.Url.AbsolutePath) == $"/v1/projects/-/serviceAccounts/{Account}:signJwt")
                return Sign(request);
            if (request.Authorization != $"Bearer {AccessToken}") return Error(401, "UNAUTHENTICATED");
            var query = request.Query;
            if (ParseTime(query["startTime"]) >= ParseTime(query["endTime"])) return Error(400, "INVALID_ARGUMENT");
            var (items, next) =
                Page(request.Url.Segments[^1], query["startTime"], query["endTime"], query["pageToken"], isNewestFirst: true);
            var list = items.Count == 0 ? "" : $",\"items\":[{string.Join(',', items)}]";
            return new(200, $$"""{"kind":"admin#reports#activities"{{list}}{{(next is null ? "" : $",\"nextPageToken\":\"{next}\"")}}}""");
        }

        private static MockResponse Sign(MockRequest request)
        {
            if (request.Authorization != "Bearer token-of-the-machine") return Error(403, "PERMISSION_DENIED");
            var claims = JsonSlices.TextOf(Encoding.UTF8.GetBytes(request.Body), "payload")!;
            var signed = $"e30.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(claims))}";
            var signature = Key.SignData(Encoding.ASCII.GetBytes(signed), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
            return new(200, $$"""{"signedJwt":"{{signed}}.{{Base64Url.EncodeToString(signature)}}"}""");
        }

        private static bool IsValid(string assertion)
        {
            var parts = assertion.Split('.');
            var (signed, claims) = (Encoding.ASCII.GetBytes($"{parts[0]}.{parts[1]}"), Base64Url.DecodeFromChars(parts[1]));
            return Key.VerifyData(signed, Base64Url.DecodeFromChars(parts[2]), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
                && (JsonSlices.TextOf(claims, "iss"), JsonSlices.TextOf(claims, "sub")) == (Account, "admin@corp.example")
                && JsonSlices.TextOf(claims, "scope") == "https://www.googleapis.com/auth/admin.reports.audit.readonly";
        }
    }
}
