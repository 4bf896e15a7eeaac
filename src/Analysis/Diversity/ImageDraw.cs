using System.Buffers.Binary;
using Massif.Contracts;

namespace Massif.Analysis.Diversity;

/// <summary>Chooses a core's next image (docs/internals/protocols/diversity.md). Integer arithmetic keeps all replicas equal.</summary>
public static class ImageDraw
{
    private const long Scale = 1_000;
    private const long Smoothing = 100; // One critical flaw, so that a score of zero does not get all the weight.

    /// <summary>Returns the candidates for a core, the best first (V2, V3); empty if the pool has none.</summary>
    public static IReadOnlyList<ImageOdds> OddsOf(DiversityState state, string core)
    {
        var pool = state.Pool;
        if (pool.Candidates.Count == 0) return [];
        var others = state.Draws.Select(draw => draw.Result).OfType<CoreImage>().Concat(state.Running)
            .Where(one => one.Core != core).DistinctBy(one => one.Core).Select(one => one.Image).ToList();
        var ranked = pool.Candidates.Select(Rate).OrderBy(one => (one.Use, one.Score, -one.Idle)).ToList();
        var unused = ranked.FindAll(one => one.Use == 0);
        var best = ranked.Take(Math.Max(ImagePool.CandidatesMin, (unused.Count + 1) / 2))
            .Union(unused.OrderByDescending(one => one.Idle).Take(1)).ToList();

        var lowest = best.Min(one => one.Score) + Smoothing;
        var weights = best.ConvertAll(one => Math.Max(1, Scale * lowest / (one.Score + Smoothing)) * (pool.Images.Count + one.Idle));
        var cap = Math.Max(weights.OrderDescending().ElementAt(1), (weights.Sum() - weights.Max()) * 4 / 5);
        return [.. best.Zip(weights, (one, weight) => new ImageOdds(one.Image, Math.Min(weight, cap)))];

        (string Image, int Use, long Score, int Idle) Rate(string image)
        {
            var use = others.Count(other => other == image) + state.Running.Count(one => one.Image == image);
            var idle = state.Retired.Contains(image) ? state.Retired.TakeWhile(other => other != image).Count() : pool.Images.Count;
            return (image, use, others.Sum(other => pool.ScoreOf(image, other)), use > 0 ? 0 : idle);
        }
    }

    /// <summary>Returns the image that a coin of at least eight bytes selects.</summary>
    public static string Pick(IReadOnlyList<ImageOdds> odds, ReadOnlySpan<byte> coin)
    {
        var ticket = (long)(BinaryPrimitives.ReadUInt64BigEndian(coin) % (ulong)odds.Sum(one => one.Weight));
        return odds.First(one => (ticket -= one.Weight) < 0).Image;
    }

    /// <summary>Returns the state after a core has been renewed from an image.</summary>
    public static DiversityState After(DiversityState state, CoreImage result)
    {
        return state with
        {
            Running = [.. state.Running.Where(one => one.Core != result.Core), result],
            Retired = [.. state.Retired.Prepend(state.ImageOf(result.Core)).OfType<string>().Distinct()],
            Draws = [.. state.Draws.Where(draw => draw.Core != result.Core)],
        };
    }
}
