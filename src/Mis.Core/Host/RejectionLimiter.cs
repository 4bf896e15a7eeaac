namespace Massif.Mis.Core;

/// <summary>Token buckets that limit how often a core checks submissions that it then rejects. They are local to the core.</summary>
/// <remarks>
/// A bucket belongs to a signer and to the client that sent the submission, so whoever replays a signed text only empties their own.
/// </remarks>
/// <param name="burst">How many rejections empty a full bucket.</param>
/// <param name="interval">The time in which a bucket regains one, in nanoseconds.</param>
internal sealed class RejectionLimiter(int burst, long interval)
{
    /// <summary>The most buckets. Beyond it, the fullest is forgotten.</summary>
    public const int MaxBuckets = 4_096;

    private readonly Dictionary<(string Sender, string Signer), long> _fullAt = [];

    public int Count => _fullAt.Count;

    /// <summary>Returns the nanoseconds until the bucket allows another submission; 0 if it does now.</summary>
    public long WaitOf(string sender, string signer, long time)
    {
        if (!_fullAt.TryGetValue((sender, signer), out var fullAt)) return 0;
        _fullAt[(sender, signer)] = fullAt = Math.Min(fullAt, time + (burst * interval)); // The clock may have been set back.
        return Math.Max(0, fullAt - time - ((burst - 1) * interval));
    }

    /// <summary>Takes a token for a rejection.</summary>
    public void Charge(string sender, string signer, long time)
    {
        if (!_fullAt.TryGetValue((sender, signer), out var fullAt) && Count == MaxBuckets)
            _fullAt.Remove(_fullAt.MinBy(one => one.Value).Key);
        _fullAt[(sender, signer)] = Math.Max(fullAt, time) + interval;
    }
}
