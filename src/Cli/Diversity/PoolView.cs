using System.CommandLine;
using Massif.Analysis.Diversity;
using Massif.Contracts;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>Prints an image pool and its scores.</summary>
internal static class PoolView
{
    /// <summary>The first line of every report.</summary>
    public const string Notice = "All cores run the same Massif on the same .NET runtime; no choice of system removes the flaws of those.";

    public static void Print(ParseResult parse, DiversityState state, DomainDescription domain, IEnumerable<NodeAttestation> starts)
    {
        parse.InvocationConfiguration.Output.WriteLine($"{Notice}\n");
        var cores = new TextTable("CORE", "RUNS", "NEXT");
        foreach (var core in domain.Replicas.Select(core => core.Id))
        {
            var next = state.DrawOf(core) is not { } draw
                ? string.Join(", ", ChancesOf(state, core).Select(one => Invariant($"{one.Key} {one.Value * 100:0}%")))
                : draw.Result is null ? "waiting for the coin" : $"drawn: {NameOf(draw.Result)}";
            var runs = OtherStart(state, core, starts) is { } start
                ? $"{start.Image ?? "unknown"} ({state.ImageOf(core)} was drawn, but not started)"
                : NameOf(state.Running.FirstOrDefault(one => one.Core == core));
            cores.Row(core, runs, next);
        }

        cores.Print(parse);
        PrintPairs(parse, state.Pool, ImagesOf(state.Pool));
    }

    public static void PrintJson(ParseResult parse, DiversityState state, DomainDescription domain, IEnumerable<NodeAttestation> starts) =>
        Output.PrintJson(parse, new
        {
            notice = Notice,
            revision = state.Revision,
            images = state.Pool.Images,
            candidates = state.Pool.Candidates,
            cores = domain.Replicas.Select(core => new
            {
                id = core.Id,
                image = OtherStart(state, core.Id, starts) is { } start ? start.Image : state.ImageOf(core.Id),
                without_coin = state.Running.Any(one => one.Core == core.Id && one.WithoutCoin),
                drawn = state.DrawOf(core.Id)?.Result?.Image,
                odds = ChancesOf(state, core.Id),
            }),
            pairs = PairsAsJson(state.Pool, ImagesOf(state.Pool)),
        });

    public static void PrintPairs(ParseResult parse, ImagePool pool, IReadOnlyList<CoreImage> systems)
    {
        parse.InvocationConfiguration.Output.WriteLine();
        var table = new TextTable("PAIR", "SCORE", "COMMON FLAWS", "UNRATED");
        foreach (var (a, b, tenths, flaws, unrated) in PairsOf(pool, systems))
            table.Row($"{a}, {b}", Score(tenths), Invariant($"{flaws}"), Invariant($"{unrated}"));
        table.Print(parse);
    }

    public static IEnumerable<object> PairsAsJson(ImagePool pool, IReadOnlyList<CoreImage> systems) => PairsOf(pool, systems)
        .Select(pair => new { a = pair.A, b = pair.B, score = pair.Tenths / 10.0, flaws = pair.Flaws, unrated = pair.Unrated });

    public static string Score(long tenths) => Invariant($"{tenths / 10.0:0.0}");

    private static IEnumerable<(string A, string B, long Tenths, long Flaws, long Unrated)> PairsOf(
        ImagePool pool, IReadOnlyList<CoreImage> systems) =>
        from a in systems.Index()
        from b in systems.Skip(a.Index + 1)
        let shared = pool.SharedBy([a.Item.Image, b.Image], 1).ToList()
        let tenths = pool.ScoreOf(a.Item.Image, b.Image)
        orderby tenths descending
        select (a.Item.Core, b.Core, tenths, shared.Sum(one => (long)one.Count), shared.Sum(one => (long)one.Unrated));

    /// <summary>Returns what a warden started instead of the drawn image; null if it followed the draw.</summary>
    private static Attestation? OtherStart(DiversityState state, string core, IEnumerable<NodeAttestation> starts) =>
        state.Running.Any(one => one.Core == core && one.Drawn) && state.DrawOf(core) is null
            ? starts.FirstOrDefault(one => one.Node == core && one.Attestation.Image != state.ImageOf(core))?.Attestation
            : null;

    private static CoreImage[] ImagesOf(ImagePool pool) => [.. pool.Images.Select(image => new CoreImage(image, image))];

    private static string NameOf(CoreImage? one) => one is null ? "unknown" : one.WithoutCoin ? $"{one.Image} (without a coin)" : one.Image;

    private static Dictionary<string, double> ChancesOf(DiversityState state, string core)
    {
        var odds = state.DrawOf(core)?.Odds ?? ImageDraw.OddsOf(state, core);
        return odds.ToDictionary(one => one.Image, one => Math.Round((double)one.Weight / odds.Sum(other => other.Weight), 4));
    }
}
