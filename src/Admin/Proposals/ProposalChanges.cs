using Massif.Analysis;
using Massif.Analysis.Policies;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.RuleFiles;

namespace Massif.Admin;

/// <summary>Computes the effect of a decision other than a domain description, from its text and the cores' current state.</summary>
internal sealed class ProposalChanges(OperationContext context, string kind, string signed, ConfigErrors errors)
{
    private const int MaxDetailLines = 100;

    /// <summary>Gets the proposals that precede this one in its file.</summary>
    public IEnumerable<SignedText> Earlier { get; init; } = [];

    /// <summary>Returns the text as its author wrote it.</summary>
    public static string Unpack(string kind, string text) => kind switch
    {
        DecisionKind.Rules or DecisionKind.SharedRules or DecisionKind.Assets when RulesDecision.Parse(text).Rules is var body =>
            PackedText.Unpack(body, out _) ?? body,
        DecisionKind.Policy => PolicyDecision.Parse(text, new())?.Text ?? text,
        _ => text,
    };

    /// <summary>Returns one line for each change, which holds only if no error was added.</summary>
    public async Task<IEnumerable<string>?> ComputeAsync(
        string proposer, Func<Task<(string Active, string Decided)>> readRules, CancellationToken cancel)
    {
        var (client, text) = (context.Cores, Unpack(kind, signed));
        switch (kind)
        {
            case DecisionKind.SharedRules:
                var shared = await client.QueryAsync(SharedRuleApi.Get, Empty.Value, cancel) ?? throw context.Unknown("the shared rules");
                CheckBase(RulesDecision.Parse(signed).Replaces, RulesDecision.HashOf(shared.Text));
                return DescribeRules(SharedRuleOperations.FileOf(shared) ?? ShippedRules.Text, text);
            case DecisionKind.Rules when TenantRuleFiles.ApplyTo(client):
                var files = await TenantRuleFiles.ReadAsync(client, cancel) ?? throw context.Unknown("the rules");
                CheckBase(RulesDecision.Parse(signed).Replaces, RulesDecision.HashOf(files.Decided));
                return DescribeRules(files.File, files.With(text));
            case DecisionKind.Rules:
                var (rules, decided) = await readRules();
                CheckBase(RulesDecision.Parse(signed).Replaces, RulesDecision.HashOf(decided));
                return RulePartList.Is(text) ? await DescribePartsAsync(rules, text, cancel) : DescribeRules(rules, text);
            case DecisionKind.Assets:
                var applied = await AssetClient.ReadTextAsync(client, cancel);
                CheckBase(RulesDecision.Parse(signed).Replaces ?? "", RulesDecision.HashOf(applied.Text));
                return AssetReader.Parse("proposal", text, errors) is { } assets
                    ? AssetChanges.Between(AssetClient.Parse(applied) ?? Massif.Query.Assets.None, assets).Select(ChangeWording.Of)
                    : null;
            case DecisionKind.Outputs:
                if (await client.GetOutputsAsync(cancel) is not { } list) throw context.Unknown("the outputs");
                var (outputs, wanted) = (OutputList.Parse("current outputs", list, errors), OutputList.Parse("proposal", text, errors));
                if (outputs is null || wanted is null) return null;
                CheckBase(wanted.Replaces, outputs.Hash);
                return ChangeWording.Lines(outputs.ChangesTo(wanted));
            case DecisionKind.People:
                if (await client.GetPeopleAsync(cancel) is not { } users) throw context.Unknown("the list of users");
                if (PeopleList.Parse("proposal", text, errors) is not { } people) return null;
                CheckBase(people.Replaces, users.Hash);
                return ChangeWording.Lines(users.ChangesTo(people));
            case DecisionKind.Policy:
                if (await client.QueryAsync(PolicyApi.Get, Empty.Value, cancel) is not { } response)
                    throw context.Unknown("the response policy");
                if (PolicyDecision.Parse(signed, errors) is not { } replacement) return null;
                CheckBase($"{replacement.Replaces}", $"{response.Revision}");
                var known = (Earlier.LastOrDefault(one => one.Kind == DecisionKind.Assets) is { } first
                    ? AssetReader.Parse("proposal", Unpack(first.Kind, first.Text), errors)
                    : await AssetClient.ReadAsync(client, cancel)) ?? Massif.Query.Assets.None;
                return PolicyReader.Parse("proposal", text, known, errors) is { } policy ? PolicyFile.Describe(policy) : null;
            case DecisionKind.Diversity:
                if (await DiversityClient.ReadAsync(client, cancel) is not { } images) throw context.Unknown("the image pool");
                if (DiversityDecision.Parse(text, errors) is not { } pool) return null;
                CheckBase($"{pool.Replaces}", $"{images.Revision}");
                return pool.Describe().Select(ChangeWording.Of);
            case DecisionKind.Contexts:
                return ContextSwitch.Parse(text, errors) is { } request ? [ChangeWording.Of(request.Describe())] : null;
            case DecisionKind.Signing:
                return SigningDealing.Parse(text, errors) is { } dealing
                    ? [ChangeWording.Of(dealing.Describe()), $"you trust {proposer} to have kept no copy of the private key"]
                    : null;
            case DecisionKind.Alarms:
                return AlarmAction.Parse(text, errors)?.Describe().Select(ChangeWording.Of);
            case DecisionKind.Commands:
                return CommandRequest.Parse(text, errors)?.Describe().Select(ChangeWording.Of);
            case TopicTable.DecisionKind:
                if (await client.GetTopicsAsync(cancel) is not { } table) throw context.Unknown("the topics");
                if (TopicDecision.Parse(text, errors) is not { } edits) return null;
                if (TopicEditor.Apply(context.Domain!, table, edits, out _) is { } error) errors.Add("proposal", 0, "", error.Message);
                return TopicChanges.All(edits).Select(ChangeWording.Of);
            case IntelEdit.DecisionKind:
                return IntelEdit.Parse(text, errors) is { } edit ? IntelProposal.Describe(edit, errors) : null;
            default:
                if (DecisionWording.Find(kind) is { } wording) return wording.Preview(text, errors);
                throw Failure.NotDone($"There are no decisions of the kind {kind}.");
        }
    }

    private IReadOnlyList<string>? DescribeRules(string current, string proposed) =>
        (RuleFile.Parse("current rules", current, errors), RuleFile.Parse("proposal", proposed, errors)) is ({ } old, { } next)
            ? RuleChanges.Between(old, next).ToLines()
            : null;

    /// <summary>The signed text has only hashes, so the lines also show what the new and changed rules say.</summary>
    private async Task<IEnumerable<string>?> DescribePartsAsync(string current, string list, CancellationToken cancel)
    {
        if (await context.Cores.GetRuleFileAsync(list, cancel) is not { } file)
        {
            errors.Add("proposal", 0, "", "names parts of a rule file that the cores do not have. Propose it again");
            return null;
        }

        if (PartedRules.Parse(current, errors) is not { } old || PartedRules.Parse(file, errors, old) is not { } next) return null;
        var changes = RuleChanges.Between(old, next);
        var edits = from rule in changes.Changed
                    from one in RuleChanges.Differences(rule.Before, rule.After)
                    select $"{rule.After.Id}: {one.Property}: {one.Before} -> {one.After}";
        var additions = from rule in changes.Added
                        from one in RuleChanges.Properties(rule)
                        where one.Value.Length > 0
                        select $"{rule.Id}: {one.Name}: {one.Value}";
        var details = edits.Concat(additions).Take(MaxDetailLines + 1).ToList();
        if (details.Count > MaxDetailLines) details[^1] = "Further details are in the full text, which \"massif proposal show\" prints.";
        return changes.ToLines().Concat(details);
    }

    private void CheckBase(string? replaces, string current)
    {
        if (replaces is not null && replaces != current)
            errors.Add("proposal", 0, "", $"is outdated: the {ApprovalRules.NameOf(kind)} have changed since. Propose it again");
    }
}
