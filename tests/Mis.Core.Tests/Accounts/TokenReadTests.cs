using System.Net;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.Evidence.Agreed;

namespace Massif.Mis.Core.Tests.Accounts;

/// <summary>The cores limit what a console reads in the name of a token.</summary>
public sealed class TokenReadTests(OpenApiTests.SharedArchive shared) : IClassFixture<OpenApiTests.SharedArchive>
{
    private const string Search = "/v1/search?first=1&last=1&result=table&stages=";

    [Fact]
    public async Task A_token_reads_only_within_its_scopes()
    {
        using var keys = new ApiDomain();
        var domain = keys.With(EvidenceRig.NewAdministrator("operator"));
        var replica = new FakeReplica("core1") { Order = new(domain) };
        foreach (var (name, alarms) in new[] { ("script", (bool?)null), ("analyst", true) })
        {
            var edit = new TokenEdit(name, new(name, TokenApi.HashOf(name), [], Alarms: alarms));
            Assert.Null(replica.Order.Force(new(DecisionKind.Tokens, 1, "operator", DateTimeOffset.UtcNow, $"{edit}", default)));
        }

        foreach (var scope in new[] { TokenScopes.AlarmsRead, TokenScopes.BlocksPropose, "lists:write:ours" })
        {
            var name = scope.Split(':')[0];
            Decide(DecisionKind.Tokens, new TokenEdit(name, new(name, TokenApi.HashOf(name), [], Scopes: [scope])));
        }

        IntelEdit ours = new("ours", "", []), theirs = new("theirs", "", []);
        Decide(DecisionKind.Intel, ours);
        Decide(DecisionKind.Intel, theirs);
        await using var api = await CoreApi.StartAsync(
            OwnAddress.AnyPort, keys.Identity("core1"), new(domain, keys.Authority), replica, PatientLimits.Value,
            archive: () => shared.Kept.Archive);
        using var client = TestHttp.Client(api.Endpoint, keys.Operator());
        string[] paths =
        [
            $"{Search}lookup+owners+host.name", $"{Search}lookup+assets+host.name", $"{Search}where+source.ip+listed_in+bad",
            TableApi.List.Path, $"{TableApi.Rows.Path}?name=owners&revision=x", AssetApi.Get.Path, $"{IntelApi.Entries.Path}?revision=x",
            $"{IntelApi.Lookup.Path}?value=192.0.2.1",
        ];
        foreach (var path in paths)
        {
            Assert.Contains("--alarms", (await ReadAsync("script", path)).Text, StringComparison.Ordinal);
            Assert.DoesNotContain("--alarms", (await ReadAsync("analyst", path)).Text, StringComparison.Ordinal);
        }

        (string Path, string[] Readers)[] cases =
        [
            ($"{Search}head+1", ["script", "analyst"]), (AlarmApi.List.Path, ["analyst", "alarms"]),
            (CommandApi.List.Path, ["analyst", "alarms", "blocks"]), (EntriesOf(ours), ["analyst", "lists"]),
            (EntriesOf(theirs), ["analyst"]), (DecisionApi.Users.Path, []), (TokenApi.Get.Path, []),
            ("/v1/feed?limit=0", ["script", "analyst"]), ("/v1/feed?limit=0&what=alarms", ["analyst", "alarms"]),
        ];
        foreach (var (path, readers) in cases)
        {
            foreach (var token in new[] { "script", "analyst", "alarms", "blocks", "lists", "unknown" })
            {
                var expected = readers.Contains(token) ? HttpStatusCode.OK : HttpStatusCode.Forbidden;
                Assert.Equal((token, path, expected), (token, path, (await ReadAsync(token, path)).Status));
            }
        }

        static string EntriesOf(IntelEdit list) => IntelApi.Entries.PathFor(new(IntelEdit.RevisionAfter($"{list}")));

        void Decide(string kind, object edit) =>
            Assert.Null(replica.Order.Force(new(kind, 1, "operator", DateTimeOffset.UtcNow, $"{edit}", default)));

        async Task<(HttpStatusCode Status, string Text)> ReadAsync(string token, string path)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { ApiEndpoint.UserHeader, $"token:{token}" } } };
            using var response = await client.SendAsync(request);
            return (response.StatusCode, await response.Content.ReadAsStringAsync());
        }
    }
}
