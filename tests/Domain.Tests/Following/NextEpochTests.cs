using NSec.Cryptography;

namespace Massif.Domain.Tests.Following;

/// <summary>What a running node does with the description of the next epoch.</summary>
public sealed class NextEpochTests : IDisposable
{
    private readonly MadeDomain _made = new(options => options with { Edges = 2 });
    private readonly Key _admin = Key.Create(SignatureAlgorithm.Ed25519);
    private readonly NodeConfig _edge;

    public NextEpochTests()
    {
        var file = _made.At("nodes", "edge1", "domain.yaml");
        var first = DomainDescription.Load(file).Domain!;
        var withAdmin = DomainEdit.Next(first, [new DomainOperator("ann", OperatorRole.Admin, _admin.PublicKey)]);
        File.WriteAllText(file, DomainText.Of(withAdmin));
        _edge = NodeConfig.Load(NodeFile, MadeDomain.ReadEdge).Config!;
        Directory.CreateDirectory(_edge.Options.DataDirectory);
    }

    private string NodeFile => _made.Node("edge1");

    public void Dispose()
    {
        _edge.Dispose();
        _admin.Dispose();
        _made.Dispose();
    }

    [Fact]
    public void A_node_that_the_change_does_not_concern_continues_and_starts_in_the_new_epoch()
    {
        var next = _edge.ContinueUnchanged(Without("edge2"))!;
        Assert.Equal(_edge.Domain.Epoch + 1, next.Domain.Epoch);
        Assert.False(NodeConfig.WasReplaced(NodeFile, MadeDomain.ReadEdge));

        using var restarted = NodeConfig.Load(NodeFile, MadeDomain.ReadEdge).Config!;
        Assert.Equal(["edge1"], restarted.Domain.Edges.Select(edge => edge.Id));
    }

    [Fact]
    public void Edited_settings_are_read_again()
    {
        var next = Without("edge2");
        File.AppendAllText(NodeFile, "# Edited.\n");
        Assert.Null(_edge.ContinueUnchanged(next));

        using var continued = _edge.ContinueWith(next, MadeDomain.ReadEdge);
        Assert.Equal(_edge.Domain.Epoch + 1, continued.Domain.Epoch);
    }

    [Fact]
    public void A_mistake_in_the_settings_is_named_and_not_taken_for_a_removal()
    {
        File.AppendAllText(NodeFile, "colour: blue\n");
        var stop = Assert.Throws<NotInDomainException>(() => _edge.ContinueWith(Without("edge2"), MadeDomain.ReadEdge));
        Assert.Matches("cannot continue in the next epoch: .*colour", stop.Message);
        Assert.False(NodeConfig.WasReplaced(NodeFile, MadeDomain.ReadEdge));
    }

    [Fact]
    public void A_removed_node_stops_and_remembers_it() => AssertGoneAfter(Without("edge1"));

    [Fact]
    public void A_node_whose_keys_were_replaced_stops_and_remembers_it()
    {
        using var keys = NodeKeys.Create();
        AssertGoneAfter(Sign([.. _edge.Domain.Nodes.Select(node => node.Id == "edge1" ? node with { EndToEndKeys = keys.Public } : node)]));
    }

    private void AssertGoneAfter(SignedText next)
    {
        Assert.False(NodeConfig.WasReplaced(NodeFile, MadeDomain.ReadEdge));
        Assert.Null(_edge.ContinueUnchanged(next));
        var stop = Assert.Throws<NotInDomainException>(() => _edge.ContinueWith(next, MadeDomain.ReadEdge));
        Assert.Contains("removed or replaced", stop.Message, StringComparison.Ordinal);
        Assert.True(NodeConfig.WasReplaced(NodeFile, MadeDomain.ReadEdge));
    }

    private SignedText Without(string id) => Sign(DomainEdit.Remove(_edge.Domain, id));

    private SignedText Sign(IReadOnlyList<DomainNode> nodes) => SignedText.Sign(
        _edge.Domain, DecisionKind.Domain, "ann", _admin, DateTimeOffset.UtcNow, DomainText.Of(DomainEdit.Next(_edge.Domain, nodes)));
}
