using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif erase status</c>: how far the cores have carried out the recent erasures.</summary>
internal static class ErasureStatusCommand
{
    /// <summary>What no erasure deletes.</summary>
    public const string OutOfReach = "An erasure cannot reach: what outputs have sent, issued proofs and exports, kept evidence, "
        + "locked objects in the cold store, its replicas and snapshots, the sources, "
        + "and former instances of cores (replaced, and a warden's nodes/.ID/kept-EPOCH). "
        + "Erase from each backup with --backup. massif erase lists the tables and settings that still have the value.";

    public static Command Create()
    {
        var json = new Option<bool>("--json") { Description = "Print one JSON object per erasure." };
        var command = new Command(
            "status",
            "List recent erasures with their stage on each core. verifying: searches may still find the events. hidden: they " +
            "do not. done: all nodes have deleted their bytes. refused: nothing was erased.")
        {
            json, new TenantOption(allowsAll: true),
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var (isAll, isJson) = (TenantOption.IsAll(parse), parse.GetValue(json));
            var count = 0;
            foreach (var tenant in session.ChosenTenants(isAll).ToList())
            {
                session.Enter(tenant.Name);
                var state = await session.WithBlockersAsync(await session.ReadErasuresAsync(cancel), cancel);
                count += state.Erasures.Count;
                if (isJson)
                {
                    foreach (var one in state.Erasures) session.Show(ToJson(state, one, tenant.Name, session.Client.Faults));
                }
                else if (state.Erasures.Count > 0)
                {
                    if (isAll) session.Show($"Tenant {tenant.Name}:");
                    Print(parse, session, state);
                }
            }

            if (!isJson) session.Show(count > 0 ? OutOfReach : "There are no erasures. To erase events: massif erase QUERY --reason TEXT");
        });
        return command.WithExamples("massif erase status", "massif erase status --json | jq .stage");
    }

    private static void Print(ParseResult parse, DomainSession session, ErasuresResponse state)
    {
        var table = new TextTable(["ENTRY", "TIME", "BY", "EVENTS", "STAGE", .. state.Cores.Select(core => core.Core), "REASON"]);
        foreach (var one in state.Erasures)
        {
            table.Row(
            [
                Invariant($"{one.Entry}"), Invariant($"{one.Time:u}"), one.By, Invariant($"{one.Events}"),
                YamlMap.Word(state.StageOf(one, session.Client.Faults)),
                .. state.Cores.Select(core => YamlMap.Word(state.StageOn(core, one))),
                one.Reason,
            ]);
        }

        table.Print(parse);
        foreach (var line in state.Erasures.SelectMany(NotesOn).Concat(state.Cores.SelectMany(core => NotesOn(state, core))))
            session.Show(line);
    }

    private static IEnumerable<string> NotesOn(ErasureRecord one)
    {
        if (one.Pending > 0)
            yield return Invariant($"Erasure {one.Entry}: events that the cores have yet to verify: {one.Pending}.");
        if (one.Refused > 0) yield return Invariant($"Erasure {one.Entry}: events refused: {one.Refused}, because {one.Refusal}");
        if (one.Unsealed > 0)
            yield return Invariant($"Erasure {one.Entry}: unsealed batches, whose other events have no proof: {one.Unsealed}.");
    }

    private static IEnumerable<string> NotesOn(ErasuresResponse state, CoreErasure core)
    {
        if (state.Erasures.Any(one => state.StageOn(core, one) is ErasureStage.Verifying or ErasureStage.Hidden))
        {
            yield return core.Waiting is { } waiting
                ? $"{core.Core} is waiting: {waiting}."
                : $"{core.Core} has not finished yet.";
        }

        if (core.LockedUntil is { } until)
            yield return Invariant($"{core.Core} cannot delete locked objects with erased events before {until:u}.");
    }

    private static string ToJson(ErasuresResponse state, ErasureRecord one, string tenant, int faults)
    {
        var json = JsonSerializer.SerializeToNode(one, ApiJson.Options)!;
        json["tenant"] = tenant;
        json["stage"] = YamlMap.Word(state.StageOf(one, faults));
        json["cores"] = new JsonArray([.. state.Cores.Select(core =>
        {
            var own = JsonSerializer.SerializeToNode(core, ApiJson.Options)!;
            own["stage"] = YamlMap.Word(state.StageOn(core, one));
            return own;
        })]);
        json["out_of_reach"] = OutOfReach;
        return json.ToJsonString(Output.Relaxed);
    }
}
