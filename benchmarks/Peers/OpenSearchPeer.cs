using System.Buffers;
using System.Diagnostics;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Benchmarks;

/// <summary>The installed OpenSearch with the lines of <c>sustained</c>, parsed beforehand: one shard and no replica.</summary>
internal static class OpenSearchPeer
{
    private const int EventsMax = 2_000_000; // As JSON, an event takes about a kilobyte of temporary disk space.
    private const int EventsPerRequest = 4_000;

    // The field types that the Elasticsearch output sets up. All other settings are the defaults.
    private static readonly byte[] Index = """
        {
          "settings": {"number_of_shards": 1, "number_of_replicas": 0},
          "mappings": {
            "date_detection": false,
            "dynamic_templates": [
              {"addresses": {"match": "ip", "mapping": {"type": "ip"}}},
              {"strings": {"match_mapping_type": "string", "mapping": {"type": "keyword", "ignore_above": 1024}}}
            ],
            "properties": {"@timestamp": {"type": "date"}, "event.created": {"type": "date"}, "message": {"type": "text"}}
          }
        }
        """u8.ToArray();

    /// <summary>Measures from the first bulk request until a count after a refresh has all events.</summary>
    /// <exception cref="BenchException">It did not start, or rejected events.</exception>
    public static async Task<BenchRow> RunAsync(BenchRun run, PreparedLoad lines, CancellationToken cancel)
    {
        run.Request.Progress($"peer {OpenSearch.Name}, {run.OpenSearch!.Value.Home}");
        using var requests = new PreparedLoad(BulkRequests(lines), cancel);
        using var server = new OpenSearch(run.OpenSearch.Value);
        await server.WaitUntilReadyAsync(cancel);
        await server.SendAsync(HttpMethod.Put, "events", Index, cancel);
        var (before, watch, clients) = (server.Server.Used(), Stopwatch.StartNew(), Environment.ProcessorCount + 1);
        await Task.WhenAll(Enumerable.Range(0, clients).Select(client => IndexAsync(server, requests.Read(client, clients), cancel)));
        await server.SendAsync(HttpMethod.Post, "events/_refresh", default, cancel);
        var counted = (await server.SendAsync(HttpMethod.Post, "events/_count", default, cancel)).GetProperty("count").GetInt64();
        var perSecond = counted / watch.Elapsed.TotalSeconds;
        if (counted != requests.Events) throw new BenchException($"{requests.Events} events were sent, but OpenSearch counts {counted}");
        return BenchRow.OfNodes(
            FormattableString.Invariant($"peer {OpenSearch.Name}: {counted:N0} parsed events until searchable"),
            Measurement.Between(before, server.Server.Used(), counted, perSecond),
            run.Machine.Tcp * counted / requests.Bytes,
            "loopback TCP",
            server.Server.Memory());
    }

    private static async Task IndexAsync(OpenSearch server, IEnumerable<LineBlock> requests, CancellationToken cancel)
    {
        foreach (var request in requests)
        {
            var response = await server.SendAsync(HttpMethod.Post, "events/_bulk?filter_path=errors,items.*.error", request.Bytes, cancel);
            if (response.GetProperty("errors").GetBoolean())
                throw new BenchException($"OpenSearch rejected an event: {response.GetProperty("items")[0]}");
        }
    }

    private static IEnumerable<LineBlock> BulkRequests(PreparedLoad lines)
    {
        var (body, json, draft, builder) = (new ArrayBufferWriter<byte>(), new EventJsonWriter(), new EventDraft(), new BatchBuilder());
        var (total, pending) = (0, 0);
        foreach (var (sequence, block) in lines.Read().Index())
        {
            Append(block.Bytes.Span[..^1], (ulong)sequence + 1);
            (total, pending) = (total + block.Lines, pending + block.Lines);
            var isLast = total >= Math.Min(EventsMax, lines.Events);
            if (pending < EventsPerRequest && !isLast) continue;
            yield return new(body.WrittenMemory, pending);
            if (isLast) yield break;
            body.ResetWrittenCount();
            pending = 0;
        }

        void Append(ReadOnlySpan<byte> text, ulong sequence)
        {
            var now = (TimeProvider.System.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;
            var context = new ReceiveContext { ReceivedWallNanoseconds = now, Trusted = new() { Nanoseconds = now } };
            builder.Reset();
            foreach (var line in text.Split((byte)'\n'))
            {
                ParserSet.Standard.Translator.Translate(text[line], context, draft);
                if (!builder.TryAdd(draft)) throw new BenchException("a block of lines does not fit in a batch");
            }

            if (!BatchReader.TryOpen(builder.Build(), out var batch, out var error)) throw new BenchException(error);
            var index = 0;
            foreach (var view in batch)
            {
                body.Write("{\"index\":{}}\n"u8);
                json.Write(body, view, new("edge1", 1, sequence, index++));
                body.Write("\n"u8);
            }
        }
    }
}
