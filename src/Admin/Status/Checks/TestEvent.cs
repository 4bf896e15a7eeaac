using System.Globalization;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Configuration;
using Massif.Events;

namespace Massif.Admin;

/// <summary>One syslog line through one edge, with a random mark by which its event is recognised.</summary>
/// <param name="edge">Id of the edge.</param>
/// <param name="address">Its listener for syslog over TCP.</param>
internal sealed class TestEvent(string edge, HostPort address)
{
    private static readonly TimeSpan Goodbye = TimeSpan.FromSeconds(1);
    private readonly string _mark = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));
    private readonly TaskCompletionSource<string> _event = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Offers an event that f+1 replicas have shown.</summary>
    public void Offer(string json)
    {
        if (json.Contains(_mark, StringComparison.Ordinal)) _event.TrySetResult(json);
    }

    /// <summary>Sends the line and waits for its event.</summary>
    /// <param name="timeout">Time limit to connect, and then for the event.</param>
    /// <param name="arrived">Gets the id of the event.</param>
    /// <param name="cancel">Ends the wait.</param>
    public async Task<IReadOnlyList<Finding>> RunAsync(TimeSpan timeout, Action<EventId> arrived, CancellationToken cancel)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        late.CancelAfter(timeout);
        var isConnected = false;
        try
        {
            await socket.ConnectAsync(address.Host, address.Port, late.Token);
            isConnected = true;
            var sent = DateTimeOffset.UtcNow;
            var time = sent.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);
            await socket.SendAsync(Encoding.ASCII.GetBytes($"<14>1 {time} - massif - - - massif check {_mark}\n"), late.Token);
            late.CancelAfter(timeout);
            var closed = socket.ReceiveAsync(new byte[1], late.Token).AsTask(); // An edge sends nothing. It closes what it refuses.
            if (await Task.WhenAny(_event.Task, closed) == _event.Task)
            {
                var seen = DateTimeOffset.UtcNow;
                socket.Shutdown(SocketShutdown.Send); // The edge reads to the end and closes; otherwise it would see a broken connection.
                await Task.WhenAny(closed, Task.Delay(Goodbye, cancel));
                return Judge(await _event.Task, sent, seen, arrived);
            }

            await closed;
            return [Closed()];
        }
        catch (SocketException) when (isConnected)
        {
            return [Closed()];
        }
        catch (SocketException failure)
        {
            return [Finding.Problem($"{edge} does not accept events at {address}: {failure.Message}", $"start {edge}, or read its log")];
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return
            [
                Finding.Problem(
                    $"no event through {edge} ({address}) within {timeout.TotalSeconds} s",
                    $"read the log and /readyz of {edge}, and massif status"),
            ];
        }
    }

    private Finding Closed() =>
        Finding.Problem($"{edge} closed the connection from here", $"add this machine to allowed_senders of {edge}, or read its log");

    private IReadOnlyList<Finding> Judge(string json, DateTimeOffset sent, DateTimeOffset seen, Action<EventId> arrived)
    {
        using var document = JsonDocument.Parse(json);
        if (EventId.TryParse(document.RootElement.GetProperty("event.id").GetString(), out var id)) arrived(id);
        var milliseconds = Math.Ceiling((seen - sent).TotalMilliseconds);
        var finding = Finding.Ok(string.Create(CultureInfo.InvariantCulture, $"through {edge} in {milliseconds} ms"));

        // The edge read its clock between these two moments.
        var trusted = document.RootElement.GetProperty("event.created").GetDateTimeOffset();
        var ahead = trusted > seen ? trusted - seen : trusted < sent ? trusted - sent : TimeSpan.Zero;
        if (ClockCheck.Judge(edge, ahead.TotalSeconds) is { } clock) return [finding, clock];
        return document.RootElement.GetProperty("massif.time.quality").ValueEquals(EventWords.Of(TimeQuality.Unsync))
            ? [finding, Finding.Warning($"the clock of {edge} follows no time source", ClockCheck.Next)]
            : [finding];
    }
}
