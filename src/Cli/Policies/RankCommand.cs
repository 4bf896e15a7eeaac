using System.CommandLine;
using Massif.Analysis.Rori;
using Massif.Configuration;
using static System.FormattableString;
using static Massif.Analysis.Rori.RoriRobustness;

namespace Massif.Cli;

/// <summary><c>massif response rank</c>.</summary>
internal static class RankCommand
{
    private const int MaxFlips = 10;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var file = new Argument<string>("FILE") { Description = "YAML with ale, aiv and countermeasures, or a policy with threats." };
        var threat = new Option<string>("--threat") { Description = "The threat to rank, if a policy has several.", HelpName = "RULE" };
        var pairs = new Option<bool>("--combinations") { Description = "Also rank every pair of countermeasures." };
        var json = new Option<bool>("--json") { Description = "Print one JSON object per countermeasure, best first." };
        var command = new Command("rank", "Rank countermeasures by return on response investment (RORI). Needs no domain.")
        {
            file, threat, pairs, json,
        };
        command.SetAction(parse =>
        {
            var errors = new ConfigErrors();
            if (YamlDocument.Load(parse.GetValue(file)!, errors) is not { } root
                || Read(root, parse.GetValue(threat)) is not { } model || !errors.None)
                return Report.Errors(errors.Items, parse) ?? ExitCodes.Usage;
            if (!parse.GetValue(json))
                parse.InvocationConfiguration.Output.WriteLine($"With ale {Format(model.Ale)} and aiv {Format(model.Aiv)}:");
            Print(parse, new(model), parse.GetValue(pairs) ? RoriRanking.RankPairs(model) : [], parse.GetValue(json));
            return ExitCodes.Ok;
        });
        return command.WithExamples("massif response rank countermeasures.yaml", "massif response rank policy.yaml --combinations");
    }

    private static RoriModel? Read(YamlMap root, string? alarm)
    {
        if (alarm is null && !root.Has("threats"))
        {
            var model = RoriReader.Read(root);
            root.End();
            return model;
        }

        var threats = root.Maps("threats", 1, 64).Select(map => (Alarm: map.Text("alarm"), Map: map)).ToList();
        if (threats.FindAll(one => alarm is null || one.Alarm == alarm) is [var chosen]) return RoriReader.Read(chosen.Map);
        if (threats.Count > 0) root.Error("threats", "choose one with --threat", string.Join(", ", threats.Select(one => one.Alarm)));
        return null;
    }

    private static void Print(ParseResult parse, RoriRobustness result, IReadOnlyList<RankedPair> pairs, bool asJson)
    {
        var table = new TextTable("NAME", "RORI", "EFFECTIVENESS", "COVERAGE", "MITIGATION", "COST");
        foreach (var row in result.Ranking.Select(one => RowOf(one, result)).Concat(pairs.Select(RowOf)).OrderByDescending(one => one.Rori))
        {
            if (asJson) Output.PrintJson(parse, row.Json);
            else table.Row(row.Cells);
        }

        if (asJson) return;
        table.Print(parse);
        var output = parse.InvocationConfiguration.Output;
        output.WriteLine();
        output.WriteLine(Output.Printable((pairs.Count > 0 ? "Without combinations: " : "") + result.Summary));
        foreach (var flip in result.Flips.Take(MaxFlips)) output.WriteLine(Output.Printable($"  {result.Describe(flip)}"));
        if (result.Flips.Count > MaxFlips) output.WriteLine(Invariant($"  --json lists {result.Flips.Count - MaxFlips} more."));
    }

    private static Row RowOf(RankedCountermeasure ranked, RoriRobustness result)
    {
        var (name, effectiveness, coverage, cost, context) = ranked.Countermeasure;
        var (rori, mitigation) = (Round(ranked.Rori), ranked.Countermeasure.Mitigation);
        var flips = result.FlipsOf(name)
            .Select(one => new { input = one.Input, of = one.Of, value = one.To, rank = one.RankOf(name), best = one.Best }).ToList();
        return new(
            ranked.Rori,
            new { name, rori, effectiveness, coverage, mitigation, cost, context, robust = flips.Count == 0, flips },
            [name, Invariant($"{rori:F2}%"), Format(effectiveness), Format(coverage), Format(mitigation), Format(cost)]);
    }

    private static Row RowOf(RankedPair pair)
    {
        string[] combines = [pair.First.Name, pair.Second.Name];
        var (name, rori) = (string.Join(" + ", combines), Round(pair.Rori));
        return new(
            pair.Rori,
            new { name, rori, mitigation = pair.Mitigation, cost = pair.Cost, combines },
            [name, Invariant($"{rori:F2}%"), "-", "-", Format(pair.Mitigation), Format(pair.Cost)]);
    }

    private static decimal Round(decimal rori) => Math.Round(rori, 2, MidpointRounding.AwayFromZero);

    private sealed record Row(decimal Rori, object Json, Cell[] Cells);
}
