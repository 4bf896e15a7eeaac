using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using NSec.Cryptography;

namespace Massif.Ledger.Tests;

/// <summary>The add-checkpoint call of c2sp.org/tlog-witness, written from the specification without the product's parsers.</summary>
internal sealed class TestWitness : HttpMessageHandler
{
    private const string Name = "witness.example/w1";

    private readonly Key _key = Key.Create(SignatureAlgorithm.Ed25519);
    private readonly Dictionary<string, (long Size, byte[] Root)> _latest = [];

    public string VerifierKey => $"{Name}+{Convert.ToHexStringLower(KeyId)}+{Convert.ToBase64String(TypedKey)}";

    /// <summary>Gets the verifier keys of the logs that it knows.</summary>
    public List<string> Logs { get; } = [];

    public List<(string Request, int Status)> Calls { get; } = [];

    /// <summary>Gets or sets the response of a faulty witness.</summary>
    public (int Status, string Body)? Lie { get; set; }

    public string? RetryAfter { get; set; }

    private byte[] TypedKey => [4, .. _key.PublicKey.Export(KeyBlobFormat.RawPublicKey)];

    private byte[] KeyId => SHA256.HashData([.. Encoding.UTF8.GetBytes($"{Name}\n"), .. TypedKey])[..4];

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        Assert.Equal("POST https://witness.example/a/add-checkpoint", $"{request.Method} {request.RequestUri}");
        var text = await request.Content!.ReadAsStringAsync(cancellationToken);
        var (status, body) = Lie ?? Add(text.Split("\n\n"));
        Calls.Add((text, status));
        var response = new HttpResponseMessage((HttpStatusCode)status) { Content = new StringContent(body) };
        if (RetryAfter is not null) response.Headers.TryAddWithoutValidation("Retry-After", RetryAfter);
        return response;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing) _key.Dispose();
        base.Dispose(disposing);
    }

    /// <summary>Verifies a consistency proof as in RFC 9162, section 2.1.4.2.</summary>
    private static bool IsConsistent(long old, byte[] oldRoot, long size, byte[] root, List<byte[]> path)
    {
        if (old == 0 || old == size) return path.Count == 0 && (old == 0 || oldRoot.SequenceEqual(root));
        if (path.Count == 0) return false;
        if (long.IsPow2(old)) path.Insert(0, oldRoot);
        var (first, second, left, right) = (old - 1, size - 1, path[0], path[0]);
        while (first % 2 == 1) (first, second) = (first / 2, second / 2);
        foreach (var hash in path.Skip(1))
        {
            if (second == 0) return false;
            if (first % 2 == 1 || first == second)
            {
                (left, right) = (SHA256.HashData([1, .. hash, .. left]), SHA256.HashData([1, .. hash, .. right]));
                while (first % 2 == 0 && first != 0) (first, second) = (first / 2, second / 2);
            }
            else
            {
                right = SHA256.HashData([1, .. right, .. hash]);
            }

            (first, second) = (first / 2, second / 2);
        }

        return second == 0 && left.SequenceEqual(oldRoot) && right.SequenceEqual(root);
    }

    private static bool Signs(string[] log, string note, string[] line) =>
        line is ["\u2014", var name, var encoded] && name == log[0] && Convert.FromBase64String(encoded) is var signature
        && Convert.ToHexStringLower(signature[..4]) == log[1]
        && SignatureAlgorithm.Ed25519.Verify(
            PublicKey.Import(SignatureAlgorithm.Ed25519, Convert.FromBase64String(log[2]).AsSpan(1), KeyBlobFormat.RawPublicKey),
            Encoding.UTF8.GetBytes(note), signature.AsSpan(4));

    private (int, string) Add(string[] parts)
    {
        if (parts is not [var proof, var head, [.., '\n'] signatures] || head.Split('\n') is not [var origin, var digits, var encoded]
            || proof.Split('\n') is not [['o', 'l', 'd', ' ', .. var before], .. var hashes])
        {
            return (400, "");
        }

        var (old, size) = (long.Parse(before, CultureInfo.InvariantCulture), long.Parse(digits, CultureInfo.InvariantCulture));
        var (root, latest) = (Convert.FromBase64String(encoded), _latest.GetValueOrDefault(origin, (0, [])));
        if (Logs.Select(key => key.Split('+', 3)).FirstOrDefault(key => key[0] == origin) is not { } log) return (404, "");
        if (!signatures.Split('\n').Any(line => Signs(log, head + "\n", line.Split(' ')))) return (403, "");
        if (old > size) return (400, "");
        if (old != latest.Size) return (409, $"{latest.Size}\n");
        if (!IsConsistent(old, latest.Root, size, root, [.. hashes.Select(Convert.FromBase64String)])) return (422, "");
        _latest[origin] = (size, root);
        var (time, stamp) = (LedgerDomain.Now.ToUnixTimeSeconds(), new byte[8]);
        BinaryPrimitives.WriteInt64BigEndian(stamp, time);
        var value = SignatureAlgorithm.Ed25519.Sign(_key, Encoding.UTF8.GetBytes($"cosignature/v1\ntime {time}\n{head}\n"));
        return (200, $"\u2014 unknown.example AAAAAAAA\n\u2014 {Name} {Convert.ToBase64String([.. KeyId, .. stamp, .. value])}\n");
    }
}
