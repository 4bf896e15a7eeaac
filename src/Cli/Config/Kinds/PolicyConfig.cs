using Massif.Admin;
using Massif.Analysis.Policies;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;

namespace Massif.Cli;

/// <summary>The response policy. A file with only comments says that the domain has none.</summary>
internal sealed class PolicyConfig(ConfigSet set) : FileKind(set, "policy.yaml", DecisionKind.Policy)
{
    private string? _text;
    private PolicyResponse? _stored;

    /// <summary>Gets the policy of the file, once it is checked; null if there is none.</summary>
    public ResponsePolicy? Wanted { get; private set; }

    public override int Count => StoredText.Length > 0 ? 1 : 0;

    private string StoredText => LineDiff.Normalize(_stored?.Text ?? "");

    /// <summary>Returns the first error that the domain's policy would have with some assets; null if there is none.</summary>
    public ConfigError? FindMisfit(Assets assets)
    {
        var errors = new ConfigErrors();
        return StoredText is "" || PolicyReader.Parse("policy", StoredText, assets, errors) is not null ? null : errors.Items[0];
    }

    public override async Task LoadAsync(CancellationToken cancel) => _stored = await PolicyOperations.ReadAsync(Session, cancel);

    public override void Check()
    {
        if (_text is "" && StoredText is not "")
            Set.Errors.Add(Source!, 0, "", "a response policy cannot be removed; export it, and set 'mode: simulated'");
        if (_text is null or "") return;
        if ((Set.Assets.IsManaged ? Set.Assets.Wanted : Set.Assets.Stored) is not { } assets)
        {
            YamlDocument.Parse(Source!, _text, Set.Errors);
            if (!Set.Assets.IsManaged) Set.Warnings.Add($"{Source} is checked only against a domain, because there is no assets.yaml.");
            return;
        }

        var errors = new ConfigErrors();
        Wanted = PolicyReader.Parse(Source!, _text, assets, errors, Set.Session?.View);
        if (Wanted is not null && Set.Assets.FollowsPolicy && PolicyReader.Parse(Path, _text, Set.Assets.Stored!, new()) is null)
            errors.Add(Source!, 0, "", "needs new assets while the present policy needs removed ones; first apply it with both");
        if (assets == Assets.None && errors.Items.Any(error => error.Key.Split('.', '[') is [.., "assets" or "zones", _]))
            errors.Add(Source!, 0, "", "The domain has no assets or zones. To define them, run: massif asset apply FILE");
        Set.Errors.AddRange(errors.Items);
    }

    public override string Export() => StoredText is [_, ..] text ? text : "# The domain has no response policy.\n";

    protected override void Read(string file, string text, ConfigErrors errors) =>
        _text = text.Split('\n').All(line => line.TrimStart() is "" or ['#', ..]) ? "" : text;

    protected override IEnumerable<ConfigChange> Plan()
    {
        if (_text == StoredText) yield break;
        var decision = new PolicyDecision(_stored!.Revision, _text!).ToString();
        var lines = Compare(StoredText, _text!);
        yield return new(Path, DecisionKind.Policy, lines, cancel => Session.DecideAsync(DecisionKind.Policy, decision, cancel))
        {
            Needs = [DecisionKind.Assets],
        };
    }
}
