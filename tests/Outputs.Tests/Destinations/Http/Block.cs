using System.Text;
using Massif.Domain;
using Massif.Outputs.Destinations.Http;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Destinations.Http;

/// <summary>Blocks and settings for the tests of destinations that speak HTTP.</summary>
internal static class Block
{
    /// <summary>Returns records with the given bytes and the ids <c>r/0</c>, <c>r/1</c> and so on.</summary>
    public static IReadOnlyList<OutputRecord> Of(params string[] records) =>
        [.. records.Select((record, index) => new OutputRecord(new($"r/{index}"), Samples.Received, Encoding.UTF8.GetBytes(record)))];

    /// <summary>Returns settings with a time limit that no test reaches by itself.</summary>
    public static HttpSettings To(HttpReceiver receiver) => new(receiver.Url) { Timeout = TimeSpan.FromHours(10) };

    /// <summary>Makes and opens a destination.</summary>
    public static async Task<IDestination> OpenAsync(DestinationOptions options, TimeProvider? time = null)
    {
        var destination =
            options.Create(new("siem", DomainTenant.Default, Path.GetTempPath(), time ?? TimeProvider.System, NullLogger.Instance));
        await destination.OpenAsync(default, default);
        return destination;
    }

    /// <summary>Lets the pauses of a destination pass quickly until it is done.</summary>
    public static async Task<T> DoneAsync<T>(this Task<T> task, FakeTimeProvider time)
    {
        await Wait.UntilAsync(() =>
        {
            if (!task.IsCompleted) time.Advance(TimeSpan.FromMinutes(1));
            return task.IsCompleted;
        });
        return await task;
    }
}
