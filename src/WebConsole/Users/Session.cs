namespace Massif.WebConsole;

/// <summary>What the file says of a session.</summary>
/// <param name="Digest">SHA-256 of the secret in the cookie, in hex. From it nobody can make the cookie.</param>
/// <param name="Person">Who is signed in.</param>
/// <param name="Since">When it began.</param>
/// <param name="Until">When it ends by itself.</param>
/// <param name="Browser">Which browser it is, as far as it says so.</param>
/// <param name="Address">From where it began.</param>
/// <param name="Proved">When the person showed who it is: usually when it began, but a provider may have known the person before.</param>
internal sealed record SessionRecord(
    string Digest, string Person, DateTimeOffset Since, DateTimeOffset Until, string Browser, string Address, DateTimeOffset Proved);

/// <summary>A browser that is signed in.</summary>
internal sealed class Session : IDisposable
{
    private readonly CancellationTokenSource _end;

    /// <summary>Makes one that ends at its time, or earlier.</summary>
    public Session(SessionRecord record, TimeProvider time)
    {
        Record = record;
        var left = record.Until - time.GetUtcNow();
        _end = new(left > TimeSpan.Zero ? left : TimeSpan.Zero, time);
        Ended = _end.Token;
    }

    /// <summary>Gets what is known of it.</summary>
    public SessionRecord Record { get; }

    /// <summary>Gets the token that is cancelled when it ends: requests that still run, and open pages, end with it.</summary>
    public CancellationToken Ended { get; }

    /// <summary>Ends it.</summary>
    public void End() => _end.Cancel();

    /// <inheritdoc />
    public void Dispose() => _end.Dispose();
}
