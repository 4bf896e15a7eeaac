using System.Net;
using Massif.Reb.Links;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Massif.Hosting;

/// <summary>Limits the unauthenticated connections of a web server, in the same way as on the bus.</summary>
/// <remarks>
/// The limit of the web server itself would refuse new connections. An attacker could then block everyone with silent connections,
/// without a certificate. This class accepts new connections and closes an older unauthenticated one, preferably one that has not
/// sent a byte.
/// </remarks>
/// <param name="max">Largest number of unauthenticated connections.</param>
/// <param name="perAddressMax">Largest number from one address.</param>
/// <param name="firstByte">How long a connection may send nothing.</param>
public sealed class ConnectionLimiter(int max, int perAddressMax, TimeSpan firstByte)
{
    private readonly UnauthenticatedConnections _admission = new(max, perAddressMax);
    private long _evicted;
    private long _silent;
    private int _passed;

    /// <summary>Gets the largest number of authenticated connections. Further ones stay among the unauthenticated.</summary>
    public int PassedMax { get; init; } = int.MaxValue;

    /// <summary>Gets how many connections were closed to make room for others.</summary>
    public long Evicted => Interlocked.Read(ref _evicted);

    /// <summary>Gets how many connections were closed because they sent nothing.</summary>
    public long Silent => Interlocked.Read(ref _silent);

    /// <summary>Adds the limit to the pipeline, before everything else, including TLS.</summary>
    public void Guard(IConnectionBuilder builder) => builder.Use(next => connection => AdmitAsync(connection, next));

    /// <summary>Marks a connection as authenticated. Add it after TLS, whose handshake has checked the certificate.</summary>
    public static void Pass(IConnectionBuilder builder) => builder.Use(next => connection =>
    {
        // A connection that was evicted at the end of its handshake is being closed.
        return connection.Items.TryGetValue(typeof(ConnectionLimiter), out var pass) && !((Func<bool>)pass!)()
            ? Task.CompletedTask
            : next(connection);
    });

    /// <summary>Marks the connection of a request as authenticated, for clients that show something else than a certificate.</summary>
    public static void Pass(HttpContext context)
    {
        var items = context.Features.GetRequiredFeature<IConnectionItemsFeature>().Items;
        if (items.TryGetValue(typeof(ConnectionLimiter), out var pass)) ((Func<bool>)pass!)();
    }

    private async Task AdmitAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        var visit = _admission.Enter((connection.RemoteEndPoint as IPEndPoint)?.Address ?? IPAddress.None);
        connection.Items[typeof(ConnectionLimiter)] = (Func<bool>)(() => Pass(visit));
        await using var closing = visit.Evicted.UnsafeRegister(static state => ((ConnectionContext)state!).Abort(), connection);
        try
        {
            if (await SpeaksAsync(connection, visit)) await next(connection);
        }
        finally
        {
            var hasLeft = !visit.Leave();
            if (visit.IsEvicted) Interlocked.Increment(ref _evicted);
            else if (hasLeft) Interlocked.Decrement(ref _passed);
        }
    }

    // Returns false for a connection that is being closed to make room.
    private bool Pass(UnauthenticatedConnections.Visit visit)
    {
        if (Interlocked.Increment(ref _passed) <= PassedMax && visit.Leave()) return true;
        Interlocked.Decrement(ref _passed); // There are too many, or it has passed before.
        return !visit.IsEvicted;
    }

    private async Task<bool> SpeaksAsync(ConnectionContext connection, UnauthenticatedConnections.Visit visit)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(visit.Evicted, connection.ConnectionClosed);
        timeout.CancelAfter(firstByte);
        var input = connection.Transport.Input;
        try
        {
            var read = await input.ReadAsync(timeout.Token);
            input.AdvanceTo(read.Buffer.Start); // Not consumed, because the next stage must read it too.
            visit.HasSpoken = !read.Buffer.IsEmpty;
            return visit.HasSpoken;
        }
        catch (Exception end) when (end is OperationCanceledException or IOException)
        {
            if (!visit.IsEvicted && !connection.ConnectionClosed.IsCancellationRequested) Interlocked.Increment(ref _silent);
            return false;
        }
    }
}
