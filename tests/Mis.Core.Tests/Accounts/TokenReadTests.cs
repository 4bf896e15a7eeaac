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
    public async Task A_token_without_alarms_reads_no_table_asset_or_list()
    {
        using var keys = new ApiDomain();
        var domain = keys.With(EvidenceRig.NewAdministrator("operator"));
        var replica = new FakeReplica("core1") { Order = new(domain) };
        foreach (var (name, alarms) in new[] { ("script", (bool?)null), ("analyst", true) })
        {
            var edit = new TokenEdit(name, new(name, TokenApi.HashOf(name), [], Alarms: alarms));
            Assert.Null(replica.Order.Force(new(DecisionKind.Tokens, 1, "operator", DateTimeOffset.UtcNow, $"{edit}", default)));
        }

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

        Assert.Equal(HttpStatusCode.OK, (await ReadAsync("script", $"{Search}head+1")).Status);

        async Task<(HttpStatusCode Status, string Text)> ReadAsync(string token, string path)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { ApiEndpoint.UserHeader, $"token:{token}" } } };
            using var response = await client.SendAsync(request);
            return (response.StatusCode, await response.Content.ReadAsStringAsync());
        }
    }
}
