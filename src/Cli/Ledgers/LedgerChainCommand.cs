using System.CommandLine;
using System.Text;
using Massif.Client;
using Massif.Domain;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif ledger chain</c>: writes the signed descriptions that lead from any earlier policy to the current cores.</summary>
internal static class LedgerChainCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var file = LedgerOutput.CreateOption("chain");
        var command = new Command(
            "chain",
            "Write the chain of signed domain descriptions. With it, massif verify checks new proofs under a policy that was saved " +
            "before cores were renewed or replaced. It contains no secrets, but lists the nodes, their addresses and the operators.")
        {
            file,
        };
        return LedgerSession.Bind(command, async (parse, cores, cancel) =>
                await LedgerOutput.WriteAsync(parse, parse.GetValue(file), await ReadAsync(cores, cancel), cancel))
            .WithExamples("massif ledger chain --out ledger.chain");
    }

    private static async Task<string> ReadAsync(LedgerSession cores, CancellationToken cancel)
    {
        var (domain, text, first) = (cores.Session.Domain, new StringBuilder(), 1u);
        var (pages, before, faults) = ((IReadOnlyList<ChainPage>)[], default(DomainDescription), domain.Quorums.Faults);
        await cores.Ledger.PollCheckpointAsync(cancel); // Fails unless the cores of this epoch respond.
        for (var epoch = 1u; epoch < domain.Epoch; epoch++)
        {
            if (pages.Count(page => page.After(epoch) is not null) <= 2 * faults)
                pages = await ChainClient.ReadAsync(cores.Session.Cores, domain, epoch, cancel);
            if (pages.Count <= faults) throw new LedgerGapException("fewer than f + 1 cores responded; see: massif status");
            var next = ChainCopy.Merge(pages, faults, epoch, before);
            before = next is null ? null : DomainDescription.Parse(next.Text).Domain;
            if (next is { Ends.Count: > 0 }) text.Append(PolicyChain.LineOf(next));
            else first = epoch + 1;
        }

        if (first > 1)
            cores.Session.Say(Invariant($"WARNING: the chain has a gap or a recovery. It continues only policies from epoch {first} on."));
        return text.ToString();
    }
}
