using System.Text;
using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Vault.Custody;

namespace Massif.Compatibility.Tests.Replay;

/// <summary>The replay logs of a release have every kind of input that this version handles at the release's feature level.</summary>
[Trait(TestLoad.Name, TestLoad.Cpu)]
public sealed class CoverageTests
{
    private static readonly string[] Outcomes = ["applied", "rejected"];

    public static TheoryData<string> Releases => [.. Corpus.Releases];

    [Theory]
    [MemberData(nameof(Releases))]
    public void Every_kind_of_decision_post_claim_and_statement_is_recorded(string release)
    {
        var steps = Directory.GetFiles(Corpus.PathOf(release, "replay")).SelectMany(ReplayStep.ReadAll).ToList();
        var description = steps.Where(step => step.Op == "epoch").MaxBy(step => DomainDescription.Parse(step.Text!).Domain!.FeatureLevel)!;
        using var core = new CoreAdapter(description.Text!, steps.First(step => step.Op == "rules").Text!, new MemoryDisk());
        Assert.Contains(DecisionKind.Rules, core.DecisionKinds);
        Assert.Empty(Handled(core).Except(Recorded(steps)));
    }

    private static IEnumerable<string> Handled(CoreAdapter core)
    {
        var kinds = core.DecisionKinds.Concat(core.PostTopics.Select(topic => $"post {topic}"));
        if (core.Domain.FeatureLevel == FeatureLevels.Level1) return WithOutcomes(kinds);
        return
        [
            .. WithOutcomes(kinds.Append(Claim.Kind)),
            .. WithOutcomes(
                Enum.GetNames<CustodyAction>().Select(action => $"custody {JsonNamingPolicy.SnakeCaseLower.ConvertName(action)}")),
            .. typeof(AuditAction).GetFields().Select(action => $"applied audit {action.GetRawConstantValue()}"),
            .. AccountAction.All.Where(_ => core.Domain.Has(Feature.Accounts)).Select(action => $"applied audit {action}"),
            .. Enum.GetValues<StatementKind>().Where(kind => kind != StatementKind.WrongTime || core.Domain.Has(Feature.TimeReset))
                .Where(kind => kind != StatementKind.Diverged || core.Domain.Has(Feature.StateRepair))
                .Where(kind => kind != StatementKind.IdlePromise || core.Domain.Has(Feature.IdlePromises))
                .Where(kind => kind != StatementKind.SealRequested || core.Domain.Has(Feature.EarlySeals))
                .Where(kind => kind != StatementKind.UnattestedStart || core.Domain.Has(Feature.AttestedStarts))
                .Select(kind => $"statement {kind}"),
        ];

        static IEnumerable<string> WithOutcomes(IEnumerable<string> kinds) =>
            kinds.SelectMany(kind => Outcomes.Select(outcome => $"{outcome} {kind}"));
    }

    // The recorder starts the note of a decision's cut with what the release did.
    private static IEnumerable<string> Recorded(IEnumerable<ReplayStep> steps)
    {
        var outcome = "";
        foreach (var step in steps)
        {
            if (step.Op is "begin" or "offer")
                outcome = step.Note?.StartsWith("Applied", StringComparison.Ordinal) == true ? "applied" : "rejected";
            if (step.Op == "confirm") yield return $"statement {(StatementKind)step.Data![0]}";
            if (step.Op is not ("decide" or "offer") || !SignedText.TryParse(step.ToBytes(), out var signed)) continue;

            // An invalid description is never ordered. Any other kind must have been rejected by its handler.
            if (step.Op == "offer" && signed.Kind != DecisionKind.Domain) continue;
            yield return $"{outcome} {signed.Kind}";
            var lines = signed.Text.Split('\n');
            if (signed.Kind == Post.Kind) yield return $"{outcome} post {lines[0]}";
            if (signed.Kind == Post.Kind && lines[0] == CustodyPost.Topic) yield return $"{outcome} custody {ActionIn(lines[1])}";
            if (signed.Kind == Claim.Kind) yield return $"{outcome} audit {ActionIn(lines[0])}";
        }
    }

    private static string? ActionIn(string json) => ApiJson.TryRead<WithAction>(Encoding.UTF8.GetBytes(json))?.Action;

    public sealed record WithAction(string Action);
}
