using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.RuleFiles;

namespace Massif.Cli;

/// <summary>Changes the rules of a domain, after somebody has seen what changes.</summary>
internal static class RuleChange
{
    /// <summary>Makes the option <c>--yes</c>.</summary>
    public static Option<bool> YesOption() => new("--yes", "-y") { Description = "Do not prompt for confirmation." };

    /// <summary>Returns the present rules as a file, as f + 1 cores have them. Null if that fails, which is printed.</summary>
    public static async Task<string?> PresentAsync(DomainSession session, CancellationToken cancel)
    {
        using var client = session.Connect();
        if (await client.GetRulesAsync(cancel) is not { } decided)
        {
            session.Say("f + 1 cores do not report the same rules. See: massif status");
            return null;
        }

        session.RulesRead = decided;
        var signed = decided.Length > 0 ? decided : await KnownRules.OwnAsync(session.Directory, session.Domain, session.Client, cancel);
        var text = PackedText.Unpack(signed, out _) ?? signed;
        if (decided.Length == 0) await VerifyLocalCopyAsync(session, client, text, cancel);
        return text;
    }

    /// <summary>Until the first rule change, cores report only the digest of their rules, and the text comes from this machine.</summary>
    private static async Task VerifyLocalCopyAsync(DomainSession session, VotingClient client, string text, CancellationToken cancel)
    {
        if (RuleFile.Parse("rules", text, new()) is not { } local) return;
        var digest = Convert.ToHexStringLower(local.Digest.AsSpan());
        var others = (await client.GetStatusAsync(cancel)).Replicas
            .Count(core => core.Report?.RulesDigest is { } reported && reported.Length == digest.Length && reported != digest);
        if (others < session.Client.OneCorrect) return;
        var source = session.Directory.Rules() is null ? "this program's built-in rules" : "a rules.yaml in this directory";
        session.Say($"Warning: the cores run different rules from these, which come from {source}. The active rules are in each " +
            "core's own rules.yaml until you deploy a set with: massif rules apply FILE");
    }

    /// <summary>Shows what changes, asks, signs the rules and waits until the cores have them. Returns the exit code.</summary>
    /// <param name="session">The domain.</param>
    /// <param name="present">The present rules, from <see cref="PresentAsync"/>.</param>
    /// <param name="next">The new rules as a file.</param>
    /// <param name="advice">What to say if rules are removed; null for nothing.</param>
    /// <param name="yes">Whether to do it without a question.</param>
    /// <param name="cancel">Ends it.</param>
    public static async Task<int> MakeAsync(
        DomainSession session, string present, string next, string? advice, bool yes, CancellationToken cancel)
    {
        if (RulePlan.Create(present, next, session.Domain, out var errors) is not { } plan)
        {
            foreach (var error in errors) session.Say(error);
            return ExitCodes.Failed;
        }

        var (before, after, packed) = plan;
        var changes = plan.Changes;
        session.Say(string.Create(
            CultureInfo.InvariantCulture, $"Domain {session.Domain.Name}, {before.Rules.Length} rules -> {after.Rules.Length}:"));
        foreach (var line in changes.ToLines()) session.Say($"  {line}");
        if (changes.Removed.Count > 0 && advice is not null) session.Say(advice);
        if (!yes && !changes.None && !session.Confirm()) return ExitCodes.Failed;
        if (await Decision.MakeAsync(session, DecisionKind.Rules, packed, cancel) is not ExitCodes.Ok and var failure) return failure;
        session.Say($"All cores use {after.Rules.Length} rules now.");
        return ExitCodes.Ok;
    }

    /// <summary>Returns whether packed rules are short enough for a decision. If not, says so.</summary>
    public static bool Fits(DomainSession session, string packed)
    {
        if (RulePlan.CheckSize(packed) is not { } error) return true;
        session.Say(error);
        return false;
    }
}
