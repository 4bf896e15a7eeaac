using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests.Pairs;

/// <summary>What keeps one machine of a paired edge from its start.</summary>
public sealed class PairStartTests : IDisposable
{
    private readonly FreePorts _ports = new();
    private readonly MadeDomain _made;

    public PairStartTests()
    {
        _made = new(options => options with { PickPort = _ports.Next });
        _ports.Dispose();
    }

    [Fact]
    public async Task The_file_of_the_other_machine_does_not_open_an_edge()
    {
        Write("192.0.2.1", KeyOf(1));
        var (config, errors) = NodeConfig.Load(_made.Node("edge1"), EdgeOptions.Read);
        Assert.Empty(errors); // The file itself has no mistake.
        using var _ = config;
        var refused = await Assert.ThrowsAsync<IOException>(() => NodeHost.StartAsync(
            "edge1", (actors, _) => EdgeNode.StartAsync(config!, actors, NullLogger.Instance), NullLogger.Instance));
        Assert.EndsWith("this pair.yaml was generated for the machine 192.0.2.1", refused.Message, StringComparison.Ordinal);
        Assert.Null(refused.InnerException); // Another start would not help.
        Assert.Empty(Directory.GetFiles(config!.Options.DataDirectory, "spool_*"));
    }

    [Fact]
    public void A_key_that_does_not_belong_to_the_certificate_is_an_error_of_the_configuration()
    {
        Write("127.0.0.1", KeyOf(2));
        var error = Assert.Single(NodeConfig.Check(_made.Node("edge1"), EdgeOptions.Read));
        Assert.Equal("is not a certificate that matches pair.key", error.Message);
    }

    public void Dispose() => _made.Dispose();

    private readonly (string Certificate, string Key, Reb.Protocol.Digest Pin)[] _keys =
        [.. Enumerable.Range(0, 2).Select(_ => MemberOptions.MakeKeys("acme", "edge1", DateTimeOffset.UtcNow))];

    private string KeyOf(int machine) => _keys[machine - 1].Key;

    private void Write(string host, string key)
    {
        var options = new PairOptions(1, new(host, 7960), new("edge1", new("192.0.2.2", 7960), _keys[1].Pin), IsAwaited: true);
        File.WriteAllText(_made.At("nodes", "edge1", PairOptions.FileName), options.ToYaml("edge1"));
        File.WriteAllText(_made.At("nodes", "edge1", PairOptions.CertificateName), _keys[0].Certificate);
        File.WriteAllText(_made.At("nodes", "edge1", PairOptions.KeyName), key);
    }
}
