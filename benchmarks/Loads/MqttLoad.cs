using System.Diagnostics;
using System.Net.Sockets;

namespace Massif.Benchmarks;

/// <summary>A load on a broker. Each topic has one publisher, and each subscriber gets all topics.</summary>
/// <param name="Name">Its name in the results.</param>
/// <param name="Topics">The number of topics.</param>
/// <param name="Subscribers">The number of subscribers.</param>
/// <param name="InFlight">The maximum of unacknowledged messages per publisher.</param>
internal sealed record MqttScenario(string Name, int Topics, int Subscribers = 1, int InFlight = 1000);

/// <summary>One measurement of a broker. Every subscriber must get every message, in the order of its publisher.</summary>
internal sealed class MqttLoad : IDisposable
{
    /// <summary>Publishers pause when they are this far ahead of a subscriber, so that no broker has to drop messages.</summary>
    private const int BacklogMax = 100_000;
    private const int LatencySamplesMin = 100;
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromMinutes(3);

    private readonly MqttScenario _scenario;
    private readonly MqttLoadClient[] _publishers, _subscribers;
    private readonly long[] _received;
    private readonly Stopwatch _watch = new();
    private long _published;

    private MqttLoad(MqttScenario scenario)
    {
        (_scenario, _received) = (scenario, new long[scenario.Subscribers]);
        _publishers = [.. Enumerable.Range(0, scenario.Topics).Select(_ => new MqttLoadClient())];
        _subscribers = [.. Enumerable.Range(0, scenario.Subscribers).Select(NewSubscriber)];
    }

    private long Backlog => Interlocked.Read(ref _published) - _received.Min();

    /// <summary>Publishes for a time. Returns the number of messages, and their rate until all subscribers had the last one.</summary>
    public static Task<(long Count, double PerSecond)> RateAsync(
        MqttTarget target, string prefix, MqttScenario scenario, TimeSpan time, CancellationToken cancel) =>
        RunAsync(target, prefix, scenario, time, (load, stop) => load.FloodAsync(prefix, time, stop), cancel);

    /// <summary>Publishes one message at a time. Returns the milliseconds from each publication to its delivery.</summary>
    public static Task<List<double>> LatenciesAsync(MqttTarget target, string prefix, TimeSpan time, CancellationToken cancel) =>
        RunAsync(target, prefix, new("latency", Topics: 1), time, (load, stop) => load.ProbeAsync(prefix, time, stop), cancel);

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var client in _publishers.Concat(_subscribers)) client.Dispose();
    }

    private static async Task<T> RunAsync<T>(
        MqttTarget target, string prefix, MqttScenario scenario, TimeSpan time, Func<MqttLoad, CancellationToken, Task<T>> measure,
        CancellationToken cancel)
    {
        using var load = new MqttLoad(scenario);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        stop.CancelAfter(time + DrainTimeout);
        try
        {
            foreach (var client in load._subscribers) await client.ConnectAsync(target, $"{prefix}/+", stop.Token);
            foreach (var client in load._publishers) await client.ConnectAsync(target, filter: null, stop.Token);
            load._watch.Start();
            return await measure(load, stop.Token);
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException && !cancel.IsCancellationRequested)
        {
            var reason = failure is SocketException ? failure.Message : "timed out";
            throw new BenchException($"{scenario.Name}: {reason}; {load.Backlog} of {load._published} messages were not delivered");
        }
        finally
        {
            await stop.CancelAsync();
        }
    }

    private static async Task ReceiveAsync(MqttLoadClient subscriber, CancellationToken cancel)
    {
        while (true) await subscriber.ExchangeAsync(cancel);
    }

    private MqttLoadClient NewSubscriber(int index)
    {
        var expected = new int[_scenario.Topics];
        return new()
        {
            Delivered = payload =>
            {
                var (publisher, number) = SensorReadings.Read(payload);
                if (number < expected[publisher]) return; // QoS 1 allows duplicates, but they do not count.
                if (number > expected[publisher]++) throw new BenchException($"{_scenario.Name}: the broker lost or reordered a message");
                _received[index]++;
            },
        };
    }

    private async Task<(long, double)> FloodAsync(string prefix, TimeSpan time, CancellationToken cancel)
    {
        var receiving = Task.WhenAny(_subscribers.Select(client => ReceiveAsync(client, cancel))).Unwrap(); // Ends only by failing.
        var publishing = Task.WhenAll(_publishers.Select((_, i) => Task.Run(() => PublishAsync(prefix, i, time, cancel), cancel)));
        await await Task.WhenAny(receiving, publishing);
        while (Backlog > 0) await await Task.WhenAny(receiving, Task.Delay(1, cancel));
        return (_published, _published / _watch.Elapsed.TotalSeconds);
    }

    private async Task PublishAsync(string prefix, int index, TimeSpan time, CancellationToken cancel)
    {
        var (client, topic, number) = (_publishers[index], MqttLoadClient.Text($"{prefix}/{index}"), 0);
        do
        {
            Interlocked.Add(ref _published, _scenario.InFlight - client.InFlight);
            while (client.InFlight < _scenario.InFlight) SensorReadings.Write(client.Publish(topic, SensorReadings.Bytes), index, number++);
            await client.ExchangeAsync(cancel);
            while (Backlog > BacklogMax) await Task.Delay(10, cancel);
        }
        while (_watch.Elapsed < time);
        await client.SettleAsync(cancel);
    }

    private async Task<List<double>> ProbeAsync(string prefix, TimeSpan time, CancellationToken cancel)
    {
        var (publisher, subscriber, latencies) = (_publishers[0], _subscribers[0], new List<double>());
        while (_watch.Elapsed < time || latencies.Count < LatencySamplesMin)
        {
            SensorReadings.Write(publisher.Publish(MqttLoadClient.Text($"{prefix}/0"), SensorReadings.Bytes), 0, (int)_published++);
            var began = Stopwatch.GetTimestamp();
            await publisher.FlushAsync(cancel);
            while (Backlog > 0) await subscriber.ExchangeAsync(cancel);
            latencies.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
            await subscriber.FlushAsync(cancel);
            await publisher.SettleAsync(cancel);
            await Task.Delay(Random.Shared.Next(5, 25), cancel); // Random, so that it does not lock onto a timer of the broker.
        }

        return latencies;
    }
}
