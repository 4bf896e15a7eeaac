using Massif.Client;
using Massif.Contracts;

namespace Massif.Admin;

/// <summary>Each edge is able to block, and each active block is enforced at all of its edges.</summary>
internal sealed class BlockingCheck : IDomainCheck
{
    private const int Shown = 3;

    /// <inheritdoc />
    public string Name => "blocking";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        var findings = domain.Status.EdgeTroubles.Select(one => Finding.Problem(
            $"{one.Edge} cannot enforce blocks: {one.Reason}", $"fix this at {one.Edge}; blocking then resumes automatically")).ToList();
        var list = await domain.Client.GetCommandsAsync(null, cancel);
        if (!list.Answered) return [.. findings, Finding.NotDone("fewer than f + 1 cores returned the list of blocks")];

        var connected = BlockEnforcement.ConnectedEdges(domain.Status.Replicas, domain.Status.Faults);
        var blocks = list.Commands.Values.Where(BlockEnforcement.AppliesTo).OrderBy(command => command.From)
            .Select(command => new Block(command, BlockEnforcement.Of(command, connected)!)).ToList();
        findings.AddRange(Warnings(blocks));
        return findings.Count > 0 ? findings : [Finding.Ok(Summary(blocks))];
    }

    private static IEnumerable<Finding> Warnings(List<Block> blocks)
    {
        if (blocks.FindAll(block => block.Enforcement.State == Enforcement.NotEnforced) is [_, ..] unenforced)
        {
            yield return Finding.Warning(
                $"not enforced: {Describe(unenforced, Enforcement.NotEnforced)}",
                "connect a firewall to the edge's block list, or configure another enforcer; see docs/respond/blocking.md");
        }

        if (blocks.FindAll(block => block.Enforcement.State == Enforcement.Unknown) is [_, ..] unknown)
        {
            yield return Finding.Warning(
                $"enforcement unknown: {Describe(unknown, Enforcement.Unknown)}", "check that the edge is connected and up to date");
        }

        if (blocks.FindAll(block => block.Enforcement.State == Enforcement.Partial) is [var first, ..] partial)
        {
            var edges = partial.SelectMany(block => block.Enforcement.Edges).Where(edge => edge.State != Enforcement.Enforced)
                .Select(edge => edge.Edge).Distinct().Order(StringComparer.Ordinal).ToList();
            yield return Finding.Warning($"not enforced at {List(edges)}: {Targets(partial)}", $"massif command show {first.Command.Id}");
        }
    }

    private static string Summary(List<Block> blocks) => blocks.Count switch
    {
        0 => "no active blocks, and no edge reports an enforcer failure",
        1 => "1 block is enforced",
        var count => $"{count} blocks are enforced",
    };

    /// <summary>Lists blocks, and explains the state of the first one.</summary>
    private static string Describe(List<Block> blocks, Enforcement state) =>
        blocks[0].Enforcement.Edges.FirstOrDefault(edge => edge.State == state) is { } example
            ? $"{Targets(blocks)} ({example.Edge}: {example.Detail})"
            : Targets(blocks);

    private static string Targets(List<Block> blocks) => List(blocks.ConvertAll(block => block.Command.Target));

    private static string List(List<string> items) =>
        string.Join(", ", items.Take(Shown)) + (items.Count > Shown ? $" and {items.Count - Shown} more" : "");

    private sealed record Block(CommandRecord Command, BlockEnforcement Enforcement);
}
