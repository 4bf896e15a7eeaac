using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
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
    }.PerTenant().WithExamples("massif asset apply assets.yaml", "massif asset ls");

    private static Command Apply()
    {
        var file = new Argument<string>("FILE") { Description = "The assets, zones and trust relationships as YAML." };
        var dryRun = new Option<bool>("--dry-run") { Description = "Print the changes without applying them." };
        var command = new Command("apply", "Replace the domain's assets with those of a file.") { file, dryRun };
        return SessionCommand.Bind(command, async (parse, session, cancel) =>
        {
            var set = new ConfigSet();
            if (await set.PlanAsync(session, set.Assets, parse.GetValue(file)!, cancel, set.Policy) is not { } change)
            {
                session.Say("The assets are unchanged.");
                return;
            }

            if (!parse.GetValue(dryRun)) await change.DecideAsync(cancel);
            session.Print(new(change.Lines));
            if (parse.GetValue(dryRun)) session.Say("Dry run: nothing was applied.");
        }).WithExamples("massif asset apply assets.yaml", "massif asset apply assets.yaml --dry-run");
    }

    private static Command List()
    {
        var json = new Option<bool>("--json") { Description = "Print one JSON object per asset." };
        return SessionCommand.Bind(new("ls", "List the assets, most valuable first.") { json }, async (parse, session, cancel) =>
        {
            var assets = AssetClient.Parse(await AssetClient.ReadTextAsync(session.Cores, cancel));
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
        }).WithExamples("massif asset ls");
    }

    private static Command Show() => SessionCommand.Bind(new("show", "Print the applied file."), async (parse, session, cancel) =>
    {
        var current = await AssetClient.ReadTextAsync(session.Cores, cancel);
        if (PackedText.Unpack(current.Text, out _) is not { Length: > 0 } text) throw Failure.NotDone(NoneApplied);
        foreach (var line in text.TrimEnd().Split('\n')) Output.PrintRaw(parse, line);
    }).WithExamples("massif asset show > assets.yaml");
}
