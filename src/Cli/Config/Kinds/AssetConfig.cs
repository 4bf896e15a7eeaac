using Massif.Admin;
using Massif.Analysis;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;

namespace Massif.Cli;

/// <summary>The assets, zones and trust relationships.</summary>
internal sealed class AssetConfig(ConfigSet set) : FileKind(set, "assets.yaml", DecisionKind.Assets)
{
    private string _text = "";
    private AssetsResponse? _applied;

    /// <summary>Gets the assets of the file; null if there is none, or it has errors.</summary>
    public Assets? Wanted { get; private set; }

    /// <summary>Gets the assets of the domain; null without one.</summary>
    public Assets? Stored { get; private set; }

    public override int Count => Stored!.All.Count;

    /// <summary>Gets whether the domain's response policy needs an asset that the file lacks, so that it has to change first.</summary>
    public bool FollowsPolicy => Wanted is not null && Set.Policy.FindMisfit(Wanted) is not null;

    public override async Task LoadAsync(CancellationToken cancel) =>
        Stored = AssetClient.Parse(_applied = await AssetClient.ReadTextAsync(Session.Cores, cancel)) ?? Assets.None;

    public override void Check()
    {
        if (Set.Policy.IsManaged || Wanted is null || Set.Policy.FindMisfit(Wanted) is not { } error) return;
        Set.Errors.Add(Source!, 0, "", $"the response policy would become invalid: {error}");
    }

    public override string Export() =>
        LineDiff.Normalize(PackedText.Unpack(_applied!.Text, out _) ?? "") is [_, ..] text ? text : "assets: []\n";

    protected override void Read(string file, string text, ConfigErrors errors) =>
        (_text, Wanted) = (text, AssetReader.Parse(file, text, errors));

    protected override IEnumerable<ConfigChange> Plan()
    {
        if (_text == Export()) yield break;
        var lines = AssetChanges.Between(Stored!, Wanted!).Select(ChangeWording.Of).DefaultIfEmpty("only comments or the layout change");
        var decision = AssetOperations.Replacing(_applied!.Text, _text).ToString();
        yield return new(Path, DecisionKind.Assets, [.. lines], cancel => Session.DecideAsync(DecisionKind.Assets, decision, cancel))
        {
            Removes = Stored!.All.Select(one => one.Name).Except(Wanted!.All.Select(one => one.Name)).Count(),
            IsLast = FollowsPolicy,
        };
    }
}
