using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>The browsers that are signed in. Thread-safe.</summary>
/// <remarks>
/// The file has only digests of the secrets in the cookies, so it helps nobody who reads it, and sessions can go on after a restart of the
/// console.
/// </remarks>
internal sealed class Sessions : IDisposable
{
    /// <summary>The time after which a person has to sign in again: a working day.</summary>
    public static readonly TimeSpan Length = TimeSpan.FromHours(12);

    /// <summary>How long a person can add ways to sign in after signing in. Later, somebody else may have found the browser open.</summary>
    public static readonly TimeSpan Fresh = TimeSpan.FromMinutes(10);

    private const int OfPersonMax = 20;
    private readonly string _file;
    private readonly TimeProvider _time;
    private readonly Action<string>? _log;
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Session> _open = new(StringComparer.Ordinal);

    /// <summary>Reads the file, if there is one.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    /// <exception cref="JsonException">It is damaged.</exception>
    public Sessions(string directory, TimeProvider time, Action<string>? log)
    {
        (_file, _time, _log) = (Path.Combine(directory, "sessions.json"), time, log);
        if (!File.Exists(_file)) return;
        foreach (var record in JsonSerializer.Deserialize(File.ReadAllBytes(_file), FileJsonContext.Default.SessionRecordArray)!)
            if (record.Until > time.GetUtcNow()) Open(record);
    }

    /// <summary>Gets what records the beginning and the end of each session.</summary>
    public ConsoleAudit? Audit { get; init; }

    /// <summary>Raised when one begins or ends.</summary>
    public event Action? Changed;

    /// <summary>Gets the accounts that are signed in.</summary>
    public IReadOnlyList<string> Users
    {
        get
        {
            lock (_gate) return [.. _open.Values.Select(session => session.Record.Person).Distinct()];
        }
    }

    /// <summary>Begins one. Returns the secret for the cookie.</summary>
    /// <param name="person">Who signs in.</param>
    /// <param name="browser">Which browser it is.</param>
    /// <param name="address">From where it comes.</param>
    /// <param name="proved">When the person showed who it is; null for now.</param>
    public string Begin(string person, string browser, string address, DateTimeOffset? proved = null)
    {
        var secret = SecretText.New();
        var now = _time.GetUtcNow();
        Session[] tooMany;
        lock (_gate)
        {
            Open(new(DigestOf(secret), person, now, now + Length, browser, address, proved ?? now));
            tooMany = [.. OfLocked(person).Skip(OfPersonMax)];
            Write();
        }

        Audit?.Record(person, AuditAction.SignIn, ("address", address), ("browser", browser));
        foreach (var old in tooMany) old.End();
        Changed?.Invoke();
        return secret;
    }

    /// <summary>Returns the session with this secret; null if there is none, or it has ended.</summary>
    public Session? Find(string? secret)
    {
        if (string.IsNullOrEmpty(secret)) return null;
        lock (_gate) return _open.GetValueOrDefault(DigestOf(secret)) is { Ended.IsCancellationRequested: false } found ? found : null;
    }

    /// <summary>Returns whether the person of a session may add ways to sign in, or has to sign in again before.</summary>
    public bool IsFresh(Session session) => _time.GetUtcNow() - session.Record.Proved < Fresh;

    /// <summary>Returns the session with this digest; null if there is none.</summary>
    public Session? FindDigest(string? digest)
    {
        lock (_gate) return digest is null ? null : _open.GetValueOrDefault(digest);
    }

    /// <summary>Returns the sessions of a person, the latest first.</summary>
    public IReadOnlyList<Session> Of(string person)
    {
        lock (_gate) return OfLocked(person);
    }

    /// <summary>Ends all sessions of a person except one.</summary>
    public void EndAll(string person, Session? except = null)
    {
        foreach (var session in Of(person).Where(session => session != except)) session.End();
    }

    /// <summary>Ends the sessions of everybody who fulfils a condition.</summary>
    public void EndWhere(Func<string, bool> person)
    {
        Session[] ended;
        lock (_gate) ended = [.. _open.Values.Where(session => person(session.Record.Person))];
        foreach (var session in ended) session.End();
    }

    /// <inheritdoc />
    public void Dispose()
    {
        // The sessions themselves go on when the console starts again.
        lock (_gate)
        {
            foreach (var session in _open.Values) session.Dispose();
            _open.Clear();
        }
    }

    private static string DigestOf(string secret) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));

    private List<Session> OfLocked(string person) =>
        [.. _open.Values.Where(session => session.Record.Person == person).OrderByDescending(session => session.Record.Since)];

    private void Open(SessionRecord record)
    {
        var session = new Session(record, _time);
        _open[record.Digest] = session;
        session.Ended.Register(() => Close(session));
    }

    private void Close(Session session)
    {
        lock (_gate)
        {
            if (!_open.Remove(session.Record.Digest)) return;
            try
            {
                Write();
            }
            catch (IOException error)
            {
                _log?.Invoke($"Cannot update {_file}; an ended session would be valid again after a restart: {error.Message}");
            }
        }

        Audit?.Record(session.Record.Person, AuditAction.SignOut, ("address", session.Record.Address), ("browser", session.Record.Browser));
        Changed?.Invoke();
    }

    private void Write()
    {
        SessionRecord[] records = [.. _open.Values.Select(session => session.Record)];
        PrivateFile.Write(_file, JsonSerializer.SerializeToUtf8Bytes(records, FileJsonContext.Default.SessionRecordArray));
    }
}
