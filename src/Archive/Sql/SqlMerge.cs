using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Archive.Search;
using Massif.Query.Results;

namespace Massif.Archive.Sql;

/// <summary>Finishes a statement on the machine of a client, from the partial rows of several domains.</summary>
public static class SqlMerge
{
    /// <summary>Returns the response that a core would make of the rows.</summary>
    /// <exception cref="SearchException">The statement is wrong, or cannot be divided.</exception>
    public static Task<JsonElement> RunAsync(string sql, ReadOnlyMemory<byte> rows, int limit, CancellationToken cancel)
    {
        var question = new SearchQuestion(1, 0) { Result = SearchResult.Rows, Sql = sql, PartialRows = rows, Limit = limit };
        return Task.Factory.StartNew(Run, cancel, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        JsonElement Run()
        {
            var bytes = new ArrayBufferWriter<byte>();
            using var json = new Utf8JsonWriter(bytes, new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
            try
            {
                SqlSearch.Write(json, [], question, null, IsFull, cancel);
            }
            catch (SearchException refusal) when (refusal.Message.EndsWith("cannot be sliced", StringComparison.Ordinal))
            {
                throw new SearchException($"{refusal.Message}, so it runs in only one domain at a time");
            }
            catch (SearchException overflow) when (overflow.Message.Contains("UINT64", StringComparison.Ordinal))
            {
                throw new SearchException($"a sum is too large to merge the results of several domains: {overflow.Message}");
            }

            json.Flush();
            return JsonElement.Parse(bytes.WrittenSpan);

            bool IsFull() => json.BytesCommitted + json.BytesPending >= PartialResult.MaxPageBytes;
        }
    }
}
