using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Sockets;
using Massif.Client;

namespace Massif.Benchmarks;

/// <summary>Sends lines that raise one alarm each, and times the alarms as a client that follows them.</summary>
/// <param name="count">The number of alarms to time.</param>
internal sealed class AlarmProbes(int count)
{
    private const string UntimedPrefix = "198.19.";

    private readonly ConcurrentDictionary<string, long> _sentAt = new();
    private readonly Dictionary<string, long> _alarmAt = [];
    private volatile bool _hasBegun;

    /// <summary>Gets the times in milliseconds; read them after the reader has ended.</summary>
    public List<double> Times { get; } = [];

    /// <summary>Returns the address of a timed alarm, counting from 0.</summary>
    public static string AddressOf(int probe) => $"198.18.0.{probe + 1}";

    /// <summary>Raises untimed alarms until one arrives, which shows that the client is connected to enough cores.</summary>
    public async Task BeginAsync(Socket socket, TimeSpan interval, CancellationToken cancel)
    {
        for (var i = 0; !_hasBegun; i++)
        {
            await SendAsync(socket, $"{UntimedPrefix}{i / 250}.{(i % 250) + 1}", cancel);
            await Task.Delay(interval, cancel);
        }
    }

    /// <summary>Sends five failed logins from an address in one write.</summary>
    public async Task SendAsync(Socket socket, string address, CancellationToken cancel)
    {
        var lines = SyslogLines.FailedLogins(address, 5);
        _sentAt[address] = Stopwatch.GetTimestamp();
        await socket.SendAsync(lines, cancel);
    }

    /// <summary>Returns whether the alarm for an address has yet to arrive.</summary>
    public bool IsPending(string address) => _sentAt.ContainsKey(address);

    /// <summary>Returns how many of the addresses with an alarm are blocked.</summary>
    public int Blocked(BlockWatch blocks) => _alarmAt.Keys.Count(address => blocks.BlockedAt(address) is not null);

    /// <summary>Returns the times from each alarm to its block, in milliseconds; 0 if the block came first.</summary>
    public List<double> TimesToBlock(BlockWatch blocks) => [.. _alarmAt.Select(one =>
        Math.Max(0, Stopwatch.GetElapsedTime(one.Value, blocks.BlockedAt(one.Key)!.Value).TotalMilliseconds))];

    /// <summary>Follows the alarms until all timed ones have arrived.</summary>
    public async Task ReadAsync(VotingClient client, CancellationToken cancel)
    {
        await foreach (var entry in client.TailAsync(TailKind.Alarms, cancel))
        {
            if (entry.Json is null) continue; // A change in the state of a replica.
            foreach (var (_, address) in AlarmInfo.Parse(entry.Json).Key)
            {
                if (!_sentAt.TryRemove(address, out var at)) continue;
                _hasBegun = true;
                if (address.StartsWith(UntimedPrefix, StringComparison.Ordinal)) continue;
                Times.Add(Stopwatch.GetElapsedTime(at).TotalMilliseconds);
                _alarmAt.Add(address, Stopwatch.GetTimestamp());
            }

            if (Times.Count == count) return;
        }
    }
}
