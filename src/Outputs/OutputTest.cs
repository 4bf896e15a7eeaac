using System.Buffers;
using Massif.Contracts;
using Massif.Outputs.Destinations.Files;
using Massif.Outputs.Notifications;
using Massif.Outputs.Notifications.PagerDuty;
using Massif.Outputs.Notifications.Tickets;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Outputs;

/// <summary>Sends one message that says that it is only a test, so that an operator sees whether an output can work.</summary>
public static class OutputTest
{
    /// <summary>Sends it from this machine. Its time limit is that of the destination.</summary>
    /// <param name="output">The output; its settings are checked.</param>
    /// <param name="time">The clock.</param>
    /// <param name="cancel">Ends the attempt.</param>
    /// <returns>Where it went to.</returns>
    /// <exception cref="DestinationException">The other side did not take it.</exception>
    public static Task<string> RunAsync(TenantOutput output, TimeProvider time, CancellationToken cancel) =>
        RunAsync(output, time, limit: null, cancel);

    /// <summary>The same, within the addresses that a tenant may reach.</summary>
    internal static async Task<string> RunAsync(TenantOutput output, TimeProvider time, AddressLimit? limit, CancellationToken cancel)
    {
        var (options, format) = OutputSettings.Of(output);
        if (options is FileDestinationOptions)
            throw new DestinationException($"{options.Target} cannot be tested: only the gateway may write to it. See: massif output ls");
        var context = new DestinationContext(output.Name, output.Tenant, Path.GetTempPath(), time, NullLogger.Instance) { Limit = limit };
        await using var destination = options.Create(context);
        if (destination is TicketDestination tickets) return $"{options.Target} as ticket {await tickets.TestAsync(cancel)}";
        if (destination is NotifyingDestination people) await people.TestAsync(cancel);
        else if (destination is PagerDutyDestination pager) await pager.TestAsync(cancel);
        else await WriteAsync(destination, options, format, output, time.GetUtcNow(), cancel);
        return options.Target;
    }

    private static async Task WriteAsync(
        IDestination destination,
        DestinationOptions options,
        IOutputFormat format,
        OutputDefinition output,
        DateTimeOffset now,
        CancellationToken cancel)
    {
        var text = $"This is a test of the output {output.Name}. No action is required.";
        var bytes = new ArrayBufferWriter<byte>();
        format.Write(bytes, new PastDecision(0, now, now, "massif output test", "test", 0, [text]));
        var nanoseconds = (now.UtcTicks - DateTimeOffset.UnixEpoch.Ticks) * 100;
        await destination.OpenAsync(default, cancel);
        var result = await destination.WriteAsync([new(new($"test/{nanoseconds}"), nanoseconds, bytes.WrittenMemory)], cancel);
        if (result.Refused.Count > 0) throw new DestinationException($"{options.Target} rejected the record: {result.Refused[0].Reason}");
    }
}
