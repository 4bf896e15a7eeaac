using System.Text;
using Massif.Contracts;

namespace Massif.Cli.Tests;

/// <summary>Released nodes sign and read these records with <see cref="ApiJson"/>, so the agent's JSON must not differ.</summary>
public sealed class FleetJsonTests
{
    [Theory]
    [InlineData(null)]
    [InlineData("a<b>ü\"")]
    public void Records_have_the_bytes_of_the_API(string? text)
    {
        var manifest = new FleetManifest(2, long.MaxValue, [new("group/wéb+", 3, "ab")], ["cd"]) { Tenant = text };
        var certificate = new FleetCertificate(manifest, [new("core1", new byte[] { 251, 255 })]);
        ExpectSameJson(manifest);
        ExpectSameJson(new AgentResponse(text, true, text, new("web", "edge1", "default", "key") { Tenant = text }, certificate));
        ExpectSameJson(new AgentPoll(1, true, new("a", "b", "c", "d"), 5, new("web", null, text, 7, new(1, 2, text) { Sha256 = text })));
    }

    [Theory]
    [InlineData("""{"epoch":1,"version":1,"roster":[]}""")]
    [InlineData("""{"epoch":1,"version":1,"configurations":null,"roster":[]}""")]
    [InlineData("""{"epoch":1,"version":1,"configurations":[null],"roster":[]}""")]
    [InlineData("""{"epoch":1,"version":1,"configurations":[{"revision":1,"sha256":""}],"roster":[]}""")]
    public void An_incomplete_record_is_rejected(string json) =>
        Assert.Null(FleetJson.Records.TryRead<FleetManifest>(Encoding.UTF8.GetBytes(json)));

    private static void ExpectSameJson<T>(T record)
        where T : class
    {
        var json = ApiJson.Write(record);
        Assert.Equal(json, FleetJson.Records.Write(record));
        Assert.Equal(json, ApiJson.Write(FleetJson.Records.TryRead<T>(Encoding.UTF8.GetBytes(json))));
    }
}
