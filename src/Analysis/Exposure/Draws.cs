using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Massif.Analysis.Exposure;

/// <summary>Decides in which trials an edge succeeds. Not thread-safe.</summary>
/// <remarks>
/// The edge's key seeds a permutation of the trials, and its weight selects a prefix (Latin hypercube sampling). Nothing else enters, so
/// two variants of a network get the same draws. Trial 0 always succeeds, so that no path, however unlikely, scores 0.
/// </remarks>
internal sealed class Draws(int trials)
{
    private readonly Dictionary<(string Key, double Weight), ulong[]> _masks = [];
    private readonly int[] _identity = [.. Enumerable.Range(0, trials)], _order = new int[trials];

    /// <summary>Gets the number of trials, a multiple of 512.</summary>
    public int Trials => trials;

    /// <summary>Returns one bit per trial.</summary>
    public ulong[] Of(Edge edge)
    {
        if (_masks.TryGetValue((edge.Draw, edge.Weight), out var mask)) return mask;
        _masks[(edge.Draw, edge.Weight)] = mask = new ulong[trials / 64];
        var state = BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(edge.Draw)));
        _identity.CopyTo(_order, 0);
        mask[0] = 1;
        for (int i = 1, successes = (int)Math.Round(edge.Weight * trials); i < successes; i++)
        {
            state = unchecked((state * 6364136223846793005) + 1442695040888963407); // Knuth's MMIX generator.
            var pick = i + (int)(((state >> 32) * (ulong)(trials - i)) >> 32);
            mask[_order[pick] >> 6] |= 1UL << _order[pick];
            _order[pick] = _order[i];
        }

        return mask;
    }
}
