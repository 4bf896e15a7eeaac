using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>A link with which a person gets a way to sign in.</summary>
/// <param name="Person">The name of the person; null for the first administrator, who chooses one.</param>
/// <param name="Until">When it ends.</param>
internal sealed record OneTimeLink(string? Person, DateTimeOffset Until);

/// <summary>Links that work once. Each is a file whose name is the digest of its secret, so another process can make one too.</summary>
internal sealed class OneTimeLinks(string directory, TimeProvider time)
{
    /// <summary>The time for which a link works: a weekend.</summary>
    public static readonly TimeSpan Kept = TimeSpan.FromDays(3);

    private const int SecretBytes = 32;
    private const string Taken = ".taken";

    private string Home => Path.Combine(directory, "links");

    /// <summary>Makes a link and returns its secret. Earlier ones of the same person end.</summary>
    /// <param name="person">The person; null for the first administrator.</param>
    /// <param name="secret">The secret; null for a new one.</param>
    public string Make(string? person, string? secret = null)
    {
        PrivateFile.MakeDirectory(Home);
        foreach (var old in Directory.EnumerateFiles(Home))
            if (Read(old) is not { } known || known.Person == person) File.Delete(old);
        secret ??= Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(SecretBytes));
        var link = new OneTimeLink(person, time.GetUtcNow() + Kept);
        PrivateFile.Write(FileOf(secret), JsonSerializer.SerializeToUtf8Bytes(link, FileJsonContext.Default.OneTimeLink));
        return secret;
    }

    /// <summary>Deletes the links of some accounts.</summary>
    public void RemoveWhere(Func<string, bool> matches)
    {
        foreach (var file in Directory.Exists(Home) ? Directory.GetFiles(Home) : [])
            if (Read(file)?.Person is { } account && matches(account)) File.Delete(file);
    }

    /// <summary>Returns the link with a secret; null if there is none, or it was used, or its time is over.</summary>
    public OneTimeLink? Find(string? secret) => string.IsNullOrEmpty(secret) ? null : Read(FileOf(secret));

    /// <summary>Takes a link, so that nobody else can. Null if there is none.</summary>
    public TakenLink? Take(string? secret)
    {
        if (Find(secret) is not { } link) return null;
        var file = FileOf(secret!);
        try
        {
            File.Move(file, file + Taken); // Of several who try, one succeeds.
            return new(link, file);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }

    private string FileOf(string secret) =>
        Path.Combine(Home, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret))));

    private OneTimeLink? Read(string file)
    {
        try
        {
            var link = JsonSerializer.Deserialize(File.ReadAllBytes(file), FileJsonContext.Default.OneTimeLink);
            return link?.Until > time.GetUtcNow() ? link : null;
        }
        catch (Exception gone) when (gone is FileNotFoundException or DirectoryNotFoundException or JsonException)
        {
            return null;
        }
    }

    /// <summary>A link that is being used. It comes back if nothing came of it.</summary>
    internal sealed class TakenLink(OneTimeLink link, string file) : IDisposable
    {
        private bool _isUsed;

        /// <summary>Gets whose link it is.</summary>
        public string? Person => link.Person;

        /// <summary>Says that it has done its work, and must never work again.</summary>
        public void Use()
        {
            _isUsed = true;
            File.Delete(file + Taken);
        }

        /// <inheritdoc />
        public void Dispose()
        {
            if (!_isUsed && File.Exists(file + Taken)) File.Move(file + Taken, file); // Not if there is a newer one.
        }
    }
}
