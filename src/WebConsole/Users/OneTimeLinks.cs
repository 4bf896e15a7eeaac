using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>A link with which a person gets a way to sign in.</summary>
/// <param name="Person">The name of the person; null for the first administrator, who chooses one.</param>
/// <param name="Until">When it ends.</param>
internal sealed record OneTimeLink(string? Person, DateTimeOffset Until)
{
    /// <summary>Gets the version of the person's user list when it was made.</summary>
    public long ListVersion { get; init; }

    /// <summary>Gets the administrator who made it; null if that was done on the console's machine.</summary>
    public LinkCreator? Creator { get; init; }

    /// <summary>Gets whether another process made it, and the console has not yet added that to the audit trail.</summary>
    public bool NeedsAudit { get; init; }
}

/// <summary>The account that made a link, and the version of its user list at that time.</summary>
internal sealed record LinkCreator(string Account, long ListVersion);

/// <summary>Links that work once. Each is a file whose name is the digest of its secret, so another process can make one too.</summary>
/// <remarks><see cref="AccountLinks"/> decides whether the account and the creator of a link still exist.</remarks>
internal sealed class OneTimeLinks(string directory, TimeProvider time)
{
    /// <summary>The time for which a link works: a weekend.</summary>
    public static readonly TimeSpan Kept = TimeSpan.FromDays(3);

    private const string Taken = ".taken";

    private readonly Lock _gate = new(); // So that marking a link cannot bring back one that has just ended.

    /// <summary>Raised when this process makes, removes or notices a link.</summary>
    public event Action? Changed;

    /// <summary>Gets the links that have not expired.</summary>
    public IReadOnlyList<OneTimeLink> All => [.. Files.Select(Read).OfType<OneTimeLink>()];

    private string Home => Path.Combine(directory, "links");

    private string[] Files => Directory.Exists(Home) ? Directory.GetFiles(Home) : [];

    /// <summary>Makes a link and returns its secret. Earlier ones of the same person end.</summary>
    /// <param name="person">The person; null for the first administrator.</param>
    /// <param name="secret">The secret; null for a new one.</param>
    /// <param name="listVersion">The version of the list that has the person.</param>
    /// <param name="creator">Who makes it; null on the console's machine.</param>
    public string Make(string? person, string? secret = null, long listVersion = 0, LinkCreator? creator = null)
    {
        PrivateFile.MakeDirectory(Home);
        secret ??= SecretText.New();
        var link = new OneTimeLink(person, time.GetUtcNow() + Kept)
        {
            ListVersion = listVersion,
            Creator = creator,
            NeedsAudit = person is not null && creator is null,
        };
        lock (_gate)
        {
            foreach (var old in Files)
                if (Read(old) is not { } known || known.Person == person) File.Delete(old);
            Write(FileOf(secret), link);
        }

        Changed?.Invoke();
        return secret;
    }

    /// <summary>Deletes some links. Returns whether there were any.</summary>
    public bool RemoveWhere(Func<OneTimeLink, bool> matches)
    {
        string[] ended;
        lock (_gate)
        {
            ended = Array.FindAll(Files, file => Read(file) is { } link && matches(link));
            foreach (var file in ended) File.Delete(file);
        }

        if (ended.Length > 0) Changed?.Invoke();
        return ended.Length > 0;
    }

    /// <summary>Passes each link with <see cref="OneTimeLink.NeedsAudit"/> to an action, once.</summary>
    public void Audit(Action<OneTimeLink> record)
    {
        var hasFound = false;
        lock (_gate)
        {
            // A file with an extension is in use, or still being written.
            foreach (var file in Files.Where(file => !Path.HasExtension(file)))
            {
                if (Read(file) is not { NeedsAudit: true } link) continue;
                Write(file, link with { NeedsAudit = false });
                record(link);
                hasFound = true;
            }
        }

        if (hasFound) Changed?.Invoke();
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
            lock (_gate) File.Move(file, file + Taken); // Of several who try, one succeeds.
            return new(link, file);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }

    private static void Write(string file, OneTimeLink link) =>
        PrivateFile.Write(file, JsonSerializer.SerializeToUtf8Bytes(link, FileJsonContext.Default.OneTimeLink));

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

        /// <summary>Gets the link.</summary>
        public OneTimeLink Link => link;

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
