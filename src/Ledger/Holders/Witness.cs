using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Text;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>A client of one outside witness (c2sp.org/tlog-witness). Not thread-safe.</summary>
/// <param name="key">The key with which it cosigns.</param>
/// <param name="prefix">Its submission prefix.</param>
public sealed class Witness(NoteKey key, Uri prefix)
{
    /// <summary>The longest response that a client needs to accept, in bytes.</summary>
    public const int ResponseBytesMax = 64 * 1024;

    private const int AttemptsMax = 3;

    private (string Origin, long Size) _latest = ("", 0);

    /// <summary>Gets the key with which it cosigns.</summary>
    public NoteKey Key => key;

    /// <summary>Gets the pause that its last response asked for with <c>Retry-After</c>, up to a day.</summary>
    public TimeSpan RetryAfter { get; private set; }

    /// <summary>Reads a verifier key; null if it is not an Ed25519 cosignature key, or is named like a core or a holder.</summary>
    public static NoteKey? ParseKey(string text) =>
        NoteKey.Parse(text) is { Type: NoteKeyType.Cosigner } parsed
        && !parsed.Name.StartsWith(DomainPolicy.NamePrefix, StringComparison.Ordinal)
            ? parsed
            : null;

    /// <summary>Reads <c>KEY@URL</c>; null if it is malformed.</summary>
    public static Witness? Parse(string text)
    {
        return text.LastIndexOf("@http", StringComparison.Ordinal) is > 0 and var at && ParseKey(text[..at]) is { } parsed
            && Uri.TryCreate(text[(at + 1)..].TrimEnd('/') + "/", UriKind.Absolute, out var url)
            && url is { Scheme: "http" or "https", Query: "", Fragment: "" }
                ? new(parsed, url)
                : null;
    }

    /// <summary>Submits the head of a tree, and returns the witness's verified cosignature.</summary>
    /// <param name="http">Sends the requests.</param>
    /// <param name="tree">The tree.</param>
    /// <param name="log">The key that the witness knows for this log.</param>
    /// <param name="signature">The signature of that key on the head.</param>
    /// <param name="cancel">Cancels the requests.</param>
    /// <exception cref="HttpRequestException">The witness cannot be reached, or does not cosign.</exception>
    internal async Task<NoteSignature> CosignAsync(
        HttpClient http, TileTree tree, NoteKey log, NoteSignature signature, CancellationToken cancel)
    {
        var head = tree.Head;
        RetryAfter = default;
        if (_latest.Origin != head.Origin) _latest = (head.Origin, 0);
        for (var attempt = 1; ; attempt++)
        {
            var path = await tree.PathAsync(Merkle.ConsistencyRanges(_latest.Size, head.Size), cancel);
            var hashes = string.Concat(path.Select(hash => Base64Text.Of(hash) + "\n"));
            using var content = new StringContent(Invariant($"old {_latest.Size}\n{hashes}\n{new Checkpoint(head, [signature])}"));
            using var response = await http.PostAsync(new Uri(prefix, "add-checkpoint"), content, cancel);
            var text = Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync(cancel));
            if (response.StatusCode == HttpStatusCode.OK)
            {
                _latest.Size = head.Size;
                return text.Split('\n').Select(NoteSignature.Parse).OfType<NoteSignature>()
                    .FirstOrDefault(line => key.Verifies(line, head) && BinaryPrimitives.ReadInt64BigEndian(line.Value.Span) > 0)
                    ?? throw new HttpRequestException("its response has no valid cosignature of the configured key");
            }

            if (response.StatusCode != HttpStatusCode.Conflict || attempt == AttemptsMax
                || !long.TryParse(text.TrimEnd('\n'), NumberStyles.None, CultureInfo.InvariantCulture, out var size))
            {
                var pause = response.Headers.RetryAfter?.Delta ?? (response.Headers.RetryAfter?.Date - TimeProvider.System.GetUtcNow());
                RetryAfter = new(Math.Clamp(pause?.Ticks ?? 0, 0, TimeSpan.TicksPerDay));
                throw new HttpRequestException(Explain(response.StatusCode, text, log));
            }

            if (size > head.Size) throw new HttpRequestException(Invariant($"it has cosigned a larger tree, with {size} entries"));
            _latest.Size = size;
        }
    }

    private static string Explain(HttpStatusCode status, string body, NoteKey log) => Invariant($"HTTP {(int)status}") + status switch
    {
        HttpStatusCode.NotFound or HttpStatusCode.Forbidden => $"; check the URL, and ask its operator to add the log key {log}",
        HttpStatusCode.UnprocessableEntity => "; it has cosigned a tree that this one does not extend, which indicates a fork",
        // This is how transparency-dev/witness reports another root at the same size.
        HttpStatusCode.Conflict when !long.TryParse(body, CultureInfo.InvariantCulture, out _) =>
            " without a size; it may have cosigned another tree of this size, which indicates a fork",
        HttpStatusCode.TooManyRequests => "; ask its operator for the quota, and set --witness-every",
        _ => "",
    };
}
