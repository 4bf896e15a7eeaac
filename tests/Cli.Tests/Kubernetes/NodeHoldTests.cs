using Massif.Domain;

namespace Massif.Cli.Tests;

public sealed class NodeHoldTests
{
    [Theory]
    [InlineData(NodeRole.Core, 1, true)]
    [InlineData(NodeRole.Edge, 3, true)]
    [InlineData(NodeRole.Edge, 1, false)]
    [InlineData(NodeRole.Core, 0, false)]
    public async Task Only_an_exit_that_needs_an_operator_holds_the_node(NodeRole role, int code, bool isHeld)
    {
        using var directory = new TemporaryDirectory();
        var file = directory.Write("node.yaml", "{id: n, role: gateway, data: ., http: {listen: '127.0.0.1:1'}}");
        var hold = new NodeHold(NodeOptions.Load(file, null).Options! with { Role = role }, TextWriter.Null);
        hold.Mark(code, new IOException("the cause"));
        Assert.Equal(isHeld, (await hold.CheckAsync(default)).Reason.Contains("is held", StringComparison.Ordinal));
        if (isHeld) Assert.Contains("the cause", await File.ReadAllTextAsync(directory["held"]), StringComparison.Ordinal);
    }
}
