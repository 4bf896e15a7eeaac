using System.Text;
using System.Text.Json;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>What stays in a copy when the seals' lists of a bundle have moved to a cold store.</summary>
/// <param name="Bundle">The bundle.</param>
/// <param name="Id">The hash in <see cref="BundleSeals.Id"/>.</param>
/// <param name="Subjects">The ranges of their batches, as in a <see cref="SubjectIndex"/>.</param>
/// <param name="Name">The name of the object.</param>
/// <param name="Version">Its version ID, if any.</param>
/// <param name="Length">Its length.</param>
/// <param name="Hash">The SHA-256 of a plaintext that has been verified against the leaves.</param>
public sealed record MovedSeals(long Bundle, string Id, string Subjects, string Name, string? Version, long Length, string Hash)
{
    /// <summary>How the error begins if the store does not provide them.</summary>
    public const string CannotRead = "cannot read the cold seals";

    /// <summary>Returns the name of its file.</summary>
    public static string NameOf(long bundle) => $"cold/{Tile.PathOf(bundle)}";

    /// <summary>Reads that of a bundle; null if it is missing or corrupt.</summary>
    public static MovedSeals? Read(LedgerFiles files, long bundle) =>
        files.Read(NameOf(bundle)) is { Length: > Digest.Length } bytes && Digest.Read(bytes) == Digest.Of(bytes.AsSpan(Digest.Length))
        && Parse(Encoding.UTF8.GetString(bytes.AsSpan(Digest.Length))) is { } moved && moved.Bundle == bundle ? moved : null;

    /// <summary>Reads an untrusted line; null if it is malformed.</summary>
    public static MovedSeals? Parse(string? line)
    {
        try
        {
            return JsonSerializer.Deserialize<MovedSeals>(line ?? "");
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns it as a line of JSON.</summary>
    public string ToLine() => JsonSerializer.Serialize(this);

    /// <summary>Stores it, without a sync.</summary>
    public void Write(LedgerFiles files)
    {
        var json = Encoding.UTF8.GetBytes(ToLine());
        lock (files.Gate)
        {
            files.Delete(LedgerFiles.SubjectsOf(Bundle));
            files.Write(NameOf(Bundle), (byte[])[.. Tile.Write([Digest.Of(json)]), .. json]);
        }
    }

    internal LedgerGapException Unreadable(string cause) =>
        new($"{CannotRead} {Name}: {cause}") { IsDamage = true, IsOutage = true };
}

/// <summary>The seals of one bundle of a trusted tree.</summary>
/// <param name="Bundle">The bundle.</param>
/// <param name="Leaves">The seals by index.</param>
public sealed record BundleSeals(long Bundle, SortedDictionary<long, Leaf> Leaves)
{
    /// <summary>Gets a hash of the seals in hex, and their latest time.</summary>
    public (string Hash, long Time) Id => (
        Convert.ToHexStringLower(Tile.Write([Digest.Of([.. Leaves.Values.SelectMany(leaf => leaf.ToBytes())])])),
        Leaves.Values.Select(leaf => leaf.Time).DefaultIfEmpty().Max());

    /// <summary>Reads them from a tree.</summary>
    public static async Task<BundleSeals> ReadAsync(TileTree tree, long bundle, CancellationToken cancel) => new(bundle, new(
        (await tree.ReadBundleAsync(bundle, cancel)).Index().Where(one => Leaf.IsOf(one.Item, LeafKind.Seal))
            .ToDictionary(one => (bundle * Tile.FullWidth) + one.Index, one => Leaf.Parse(one.Item))));

    /// <summary>Returns the bodies in a file, without verifying them.</summary>
    public static IEnumerable<Body> Unpack(byte[] file) => BodyFile.Read(() => new MemoryStream(file));

    /// <summary>Returns the valid ones of some bodies, each once.</summary>
    public IEnumerable<Body> ValidOf(IEnumerable<Body> bodies) => bodies.Where(IsValid).DistinctBy(body => body.Index);

    /// <summary>Returns a file with the bodies of all seals; null if one is missing.</summary>
    public byte[]? Pack(IEnumerable<Body> bodies)
    {
        using var file = new MemoryStream();
        BodyFile.Write(file, ValidOf(bodies));
        return file.ToArray() is var bytes && Matches(bytes) ? bytes : null;
    }

    /// <summary>Returns whether a file has the body of each seal, and no other.</summary>
    public bool Matches(byte[] file)
    {
        var seen = new HashSet<long>();
        return Unpack(file).All(body => IsValid(body) && seen.Add(body.Index)) && seen.Count == Leaves.Count;
    }

    private bool IsValid(Body body) => Leaves.TryGetValue(body.Index, out var leaf) && body.Matches(leaf);
}
