using System.CommandLine;
using Massif.Domain;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>The options that make a command read the ledger from the cores of a domain, or from a holder's copy.</summary>
internal sealed class LedgerOptions
{
    /// <summary>Adds the options to a command.</summary>
    /// <param name="command">The command.</param>
    /// <param name="policyHelp">The description of <c>--policy</c>; null if the command has no such option.</param>
    /// <param name="takesSeveralDomains">Whether the command itself handles a repeated <c>--domain</c>.</param>
    public LedgerOptions(Command command, string? policyHelp, bool takesSeveralDomains = false)
    {
        Policy = new("--policy") { Description = policyHelp, HelpName = "FILE" };
        command.Add(Copy);
        if (policyHelp is not null) command.Add(Policy);
        command.Add(takesSeveralDomains ? DomainLocation.CreateRepeatedOption() : OperatorAccess.DomainOption());
    }

    /// <summary>Gets <c>--copy</c>.</summary>
    public Option<string?> Copy { get; } = new("--copy")
    {
        Description = "Read the directory of massif ledger keep instead of asking the cores.",
        HelpName = "DIR",
    };

    /// <summary>Gets <c>--policy</c>.</summary>
    public Option<string?> Policy { get; }

    /// <summary>Reads the policy. Returns false after printing why it is invalid.</summary>
    public bool TryReadPolicy(ParseResult parse, out Policy? policy)
    {
        try
        {
            policy = parse.GetValue(Policy) is { } file ? VerifyCommand.Read("policy", file, Ledger.Policy.Parse) : null;
            return true;
        }
        catch (FormatException invalid)
        {
            LedgerOutput.Say(parse, LedgerSession.SentenceOf(invalid));
            policy = null;
            return false;
        }
    }

    /// <summary>Runs one of two actions, and returns its exit code.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="onCores">The action without <c>--copy</c>.</param>
    /// <param name="onCopy">The action with it. The domain is null if a policy has verified the copy.</param>
    /// <param name="cancel">Ends the command.</param>
    public async Task<int> RunAsync(
        ParseResult parse, Func<LedgerSession, Task<int>> onCores, Func<LedgerView, DomainDescription?, Task<int>> onCopy,
        CancellationToken cancel)
    {
        if (parse.GetValue(Copy) is not { } copy)
        {
            using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
            return await LedgerSession.RunAsync(session, onCores);
        }

        if (!TryReadPolicy(parse, out var policy)) return ExitCodes.Usage;
        var (domain, errors) = policy is null ? DomainDescription.Load(Path.Combine(DomainLocation.Of(parse), "domain.yaml")) : (null, []);
        if (Report.Errors(errors, parse) is not null)
            return LedgerOutput.Reject(parse, "To verify the copy, give the holder's directory with --domain.");
        try
        {
            var (checkpoint, reader) = await CopyReader.OpenAsync(
                copy,
                origin => policy ?? DomainPolicy.OfCores(domain!, origin),
                (_, what) => Say($"WARNING: the copy has corrupt data, which was ignored: {what}."),
                cancel);
            // An old copy is valid too, so the user needs to know where it ends.
            var last = await reader.ReadLeafAsync(Math.Max(0, checkpoint.Head.Size - 1), cancel);
            Say(Invariant($"The copy has {checkpoint.Head.Size} entries, up to {last.When:yyyy-MM-dd'T'HH:mm:ss'Z'}."));
            return await onCopy(new(checkpoint, reader, Say), domain);
        }
        catch (LedgerGapException missing)
        {
            Say(LedgerSession.SentenceOf(missing));
            return ExitCodes.Failed;
        }

        void Say(string line) => LedgerOutput.Say(parse, line);
    }
}
