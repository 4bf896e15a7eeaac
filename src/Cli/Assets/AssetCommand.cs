using System.CommandLine;
using Massif.Admin;
using Massif.Analysis;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif asset</c>: the assets and zones of the domain.</summary>
internal static class AssetCommand
{
    private const string NoneApplied = "The domain has no assets. To define them, run: massif asset apply FILE";

    /// <summary>Creates the command.</summary>
    public static Command Create() => new Command("asset", "Define your machines, their value and the network zones.")
    {
        Apply(), List(), Show(),
    }.WithExamples("massif asset apply assets.yaml", "massif asset ls");

    private static Command Apply()
    {
        var file = new Argument<string>("FILE") { Description = "The assets, zones and trust relationships as YAML." };
        var dryRun = new Option<bool>("--dry-run") { Description = "Print the changes without applying them." };
        var command = new Command("apply", "Replace the domain's assets with those of a file.") { file, dryRun };
        return SessionCommand.Bind(command, async (parse, session, cancel) =>
        {
            var (path, errors) = (parse.GetValue(file)!, new ConfigErrors());
            if (YamlDocument.ReadText(path, errors) is not { } text || AssetReader.Parse(path, text, errors) is not { } assets)
                return Report.Errors(errors.Items, parse) ?? ExitCodes.Usage;
            if (!session.Domain.Has(Feature.Assets))
                return Fail(session, Feature.Assets.UpgradeMessage("Applying assets requires"));
            using var cores = session.Connect();
            var current = await AssetClient.ReadTextAsync(cores, cancel);
            var packed = PackedText.Pack(text.ReplaceLineEndings("\n").TrimEnd() + "\n");
            if (packed == current.Text)
            {
                session.Say("The assets are unchanged.");
                return ExitCodes.Ok;
            }

            var decision = new RulesDecision(packed, RulesDecision.HashOf(current.Text)).ToString();
            var code = parse.GetValue(dryRun) ? ExitCodes.Ok : await Decision.MakeAsync(session, DecisionKind.Assets, decision, cancel);
            if (code != ExitCodes.Ok) return code;
            foreach (var change in AssetChanges.Between(AssetClient.Parse(current) ?? Assets.None, assets))
                session.Output.WriteLine(Output.Printable(ChangeWording.Of(change)));
            if (parse.GetValue(dryRun)) session.Say("Dry run: nothing was applied.");
            return code;
        }).WithExamples("massif asset apply assets.yaml", "massif asset apply assets.yaml --dry-run");
    }

    private static Command List()
    {
        var json = new Option<bool>("--json") { Description = "Print one JSON object per asset." };
        return SessionCommand.Bind(new("ls", "List the assets, most valuable first.") { json }, async (parse, session, cancel) =>
        {
            using var cores = session.Connect();
            var assets = AssetClient.Parse(await AssetClient.ReadTextAsync(cores, cancel));
            if (assets is null) session.Say(NoneApplied);
            var table = new TextTable("NAME", "WORTH", "OWNER", "HOSTS AND ADDRESSES");
            foreach (var asset in (assets?.All ?? []).OrderByDescending(one => one.Worth))
            {
                var (name, worth, owner, hosts) = (asset.Name, asset.Worth, asset.Owner, asset.Hosts);
                var addresses = asset.Networks.Select(network => network.ToString()).ToList();
                if (parse.GetValue(json)) Output.PrintJson(parse, new { name, worth, owner, hosts, addresses });
                var places = string.Join(", ", hosts.Concat(addresses));
                table.Row(Output.Printable(name), Invariant($"{worth}"), Output.Printable(owner), Output.Printable(places));
            }

            if (!parse.GetValue(json) && assets is not null) table.Print(parse);
            return ExitCodes.Ok;
        }).WithExamples("massif asset ls");
    }

    private static Command Show() => SessionCommand.Bind(new("show", "Print the applied file."), async (parse, session, cancel) =>
    {
        using var cores = session.Connect();
        var current = await AssetClient.ReadTextAsync(cores, cancel);
        if (PackedText.Unpack(current.Text, out _) is not { Length: > 0 } text) return Fail(session, NoneApplied);
        foreach (var line in text.TrimEnd().Split('\n')) session.Output.WriteLine(Output.Json(parse, line));
        return ExitCodes.Ok;
    }).WithExamples("massif asset show > assets.yaml");

    private static int Fail(DomainSession session, string error)
    {
        session.Say(error);
        return ExitCodes.Failed;
    }
}
