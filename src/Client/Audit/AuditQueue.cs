using System.Text;
using System.Text.Json;
using Massif.Contracts;
using Massif.Storage;

namespace Massif.Client;

/// <summary>Whose actions share a limit and a turn in an <see cref="AuditQueue"/>. The default stands for anonymous visitors.</summary>
/// <param name="Client">An API client.</param>
/// <param name="User">A user who is known to exist.</param>
public readonly record struct AuditActor(string? Client, string? User);

/// <summary>Audit records that are submitted together.</summary>
/// <param name="Time">Identifies the claim.</param>
/// <param name="Lines">One record per line.</param>
public sealed record PendingClaim(DateTimeOffset Time, string Lines);

/// <summary>The audit records of one core or console that are not in the ledger yet. Bounded and thread-safe.</summary>
/// <remarks>Actors take turns, so a flood delays or displaces only the records of the actor who causes it.</remarks>
/// <param name="clock">The clock.</param>
public sealed class AuditQueue(TimeProvider clock)
{
    /// <summary>The name of the file for <see cref="Save"/>.</summary>
    public const string FileName = "audit-queue.json";

    /// <summary>The limits for waiting records in bytes: of one actor, and of all.</summary>
    public const int ActorBytesMax = 256 * 1024, BytesMax = 8 * 1024 * 1024;

    private const int ReservedBytes = 8 * 1024; // What each actor may queue even if the total is at its limit.
    private const int ClaimBytes = 32 * 1024; // A claim ends with the record that exceeds this.
    private const int ActorsMax = 512, NamesMax = 128, QueryLengthMax = 4_096, ValueLengthMax = 256;

    private readonly Lock _gate = new();
    private readonly Dictionary<AuditActor, Backlog> _backlogs = [];
    private readonly Queue<Backlog> _turns = [];
    private PendingClaim? _pending;
    private DateTimeOffset _stamped;
    private long _bytes, _omitted;

    /// <summary>Gets how long polls are counted before the counts become a record.</summary>
    public static TimeSpan PollWindow { get; } = TimeSpan.FromMinutes(10);

    /// <summary>Gets the same for omitted actions.</summary>
    public static TimeSpan OmittedWindow { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Gets the size of the records that wait, including the claim under way.</summary>
    public long WaitingBytes => Interlocked.Read(ref _bytes) + (_pending?.Lines.Length ?? 0);

    /// <summary>Gets the number of actions that were only counted because of a limit.</summary>
    public long Omitted => Interlocked.Read(ref _omitted);

    /// <summary>Queues a record, or counts it under a name if the actor has too many waiting. Long values are truncated.</summary>
    public void Add(AuditActor actor, string name, AuditRecord record)
    {
        var second = record.Details?.ContainsKey("sql") == true ? "sql" : "stages"; // A third long value could overfill a claim.
        var details = record.Details?.ToDictionary(
            one => one.Key, one => Truncate(one.Value, one.Key == "where" || one.Key == second ? QueryLengthMax : ValueLengthMax));
        var line = (record with { User = record.User is { } user ? Truncate(user, ValueLengthMax) : null, Details = details }).ToJson();
        lock (_gate)
        {
            var backlog = BacklogOf(actor);
            if (backlog.Bytes + line.Length <= (_bytes < BytesMax ? ActorBytesMax : ReservedBytes)) Enqueue(backlog, line);
            else Omit(actor, name);
        }
    }

    /// <summary>Counts a request that gets no record of its own.</summary>
    public void Poll(AuditActor actor, string name) => Count(actor, AuditAction.Poll, name);

    /// <summary>Counts an action that exceeded a limit.</summary>
    public void Omit(AuditActor actor, string name)
    {
        Interlocked.Increment(ref _omitted);
        Count(actor, AuditAction.Omitted, name);
    }

    /// <summary>Returns the claim to submit, which stays the same until <see cref="Confirm"/>; null if there is nothing.</summary>
    /// <param name="flush">Whether to include counts whose window is still open.</param>
    public PendingClaim? Peek(bool flush = false)
    {
        lock (_gate)
        {
            if (_pending is not null) return _pending;
            var (lines, now) = (new StringBuilder(), flush ? DateTimeOffset.MaxValue : clock.GetUtcNow());
            for (var idle = 0; idle < _turns.Count && lines.Length < ClaimBytes;)
            {
                var backlog = _turns.Dequeue();
                if (Take(backlog, now) is { } line)
                {
                    lines.Append(Encoding.ASCII.GetString(line)).Append('\n');
                    idle = 0;
                }
                else if (!backlog.IsEmpty) idle++;
                if (backlog.IsEmpty) _backlogs.Remove(backlog.Actor);
                else _turns.Enqueue(backlog);
            }

            return _pending = lines.Length == 0 ? null : new(Stamp(), lines.ToString());
        }
    }

    /// <summary>Removes the claim that <see cref="Peek"/> returned.</summary>
    public void Confirm()
    {
        lock (_gate) _pending = null;
    }

    /// <summary>Gives that claim a new time, because the cores will never accept its old one.</summary>
    public void Restamp()
    {
        lock (_gate) _pending = _pending is null ? null : _pending with { Time = Stamp() };
    }

    /// <summary>Moves everything into a file that only the owner can read. Returns why that failed; null if it did not.</summary>
    public string? Save(string file)
    {
        lock (_gate)
        {
            var records = new List<string>();
            while (_turns.TryDequeue(out var backlog))
                while (Take(backlog, DateTimeOffset.MaxValue) is { } line) records.Add(Encoding.ASCII.GetString(line));
            var saved = new Saved(records, _pending);
            _backlogs.Clear();
            _pending = null;
            if (saved is { Records.Count: 0, Pending: null }) return null;
            try
            {
                var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
                if (!OperatingSystem.IsWindows()) options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
                using var stream = new FileStream(file, options);
                JsonSerializer.Serialize(stream, saved, ApiJson.Options);
                stream.Sync();
                return null;
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                return $"audit records are lost, because {file} cannot be written: {error.Message}";
            }
        }
    }

    /// <summary>Takes over what <see cref="Save"/> wrote, and deletes the file. Returns why that failed; null if it did not.</summary>
    public string? Load(string file)
    {
        Saved? saved;
        try
        {
            if (!File.Exists(file)) return null;
            saved = ApiJson.TryRead<Saved>(File.ReadAllBytes(file));
            File.Delete(file);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return $"audit records are lost, because {file} cannot be read: {error.Message}";
        }

        lock (_gate)
        {
            _pending ??= saved?.Pending;
            foreach (var line in saved?.Records.Select(Encoding.ASCII.GetBytes) ?? [])
                if (AuditRecord.Read(line) is { } record) Enqueue(BacklogOf(new(record.Client, record.User)), line);
        }

        return saved is null ? $"audit records are lost, because {file} was corrupt" : null;
    }

    private static string Truncate(string text, int length) => text.Length <= length ? text : $"{text[..length]}...";

    private DateTimeOffset Stamp() => _stamped = clock.GetUtcNow() is var now && now == _stamped ? now.AddTicks(1) : now;

    private void Count(AuditActor actor, string action, string name)
    {
        lock (_gate)
        {
            var tallies = BacklogOf(actor).Tallies;
            var tally = tallies.Find(one => one.Action == action);
            if (tally is null) tallies.Add(tally = new(action, clock.GetUtcNow()));
            if (tally.Counts.Count >= NamesMax && !tally.Counts.ContainsKey(name)) name = "other";
            tally.Counts[name] = tally.Counts.GetValueOrDefault(name) + 1;
        }
    }

    private Backlog BacklogOf(AuditActor actor)
    {
        // The domain description bounds the number of clients.
        if (_backlogs.Count >= ActorsMax && !_backlogs.ContainsKey(actor)) actor = actor with { User = null };
        if (!_backlogs.TryGetValue(actor, out var backlog)) _turns.Enqueue(_backlogs[actor] = backlog = new(actor));
        return backlog;
    }

    private void Enqueue(Backlog backlog, byte[] line)
    {
        backlog.Lines.Enqueue(line);
        backlog.Bytes += line.Length;
        Interlocked.Add(ref _bytes, line.Length);
    }

    /// <summary>Removes the next record of an actor. Counts come first, so that a flood cannot delay its own report.</summary>
    private byte[]? Take(Backlog backlog, DateTimeOffset now)
    {
        if (backlog.Tallies.Find(one => now - one.Since >= (one.Action == AuditAction.Poll ? PollWindow : OmittedWindow)) is { } due)
        {
            backlog.Tallies.Remove(due);
            var (client, user) = backlog.Actor;
            return new AuditRecord(due.Since, due.Action) { Client = client, User = user, Counts = due.Counts }.ToJson();
        }

        if (!backlog.Lines.TryDequeue(out var line)) return null;
        backlog.Bytes -= line.Length;
        Interlocked.Add(ref _bytes, -line.Length);
        return line;
    }

    private sealed record Saved(IReadOnlyList<string> Records, PendingClaim? Pending = null);

    private sealed record Tally(string Action, DateTimeOffset Since)
    {
        public SortedDictionary<string, long> Counts { get; } = new(StringComparer.Ordinal);
    }

    private sealed class Backlog(AuditActor actor)
    {
        public AuditActor Actor => actor;

        public Queue<byte[]> Lines { get; } = [];

        public List<Tally> Tallies { get; } = [];

        public int Bytes { get; set; }

        public bool IsEmpty => Lines.Count == 0 && Tallies.Count == 0;
    }
}
