using Akka.Actor;
using Massif.Configuration;

namespace Massif.Hosting.Members;

/// <summary>What a machine does with the messages of others that belong to the same node. Only one thread at a time calls it.</summary>
public interface IMemberRole
{
    /// <summary>Takes a message.</summary>
    /// <param name="message">The message.</param>
    /// <param name="from">The address that the sender gave.</param>
    void Take(MemberMessage message, HostPort from);

    /// <summary>Called at the start, and then once in a second.</summary>
    void OnTick();
}

/// <summary>Runs a role.</summary>
internal sealed class MemberActor : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public MemberActor(IMemberRole role)
    {
        Receive<MemberMessage>(message =>
        {
            var address = Sender.Path.Address;
            role.Take(message, new((address.Host ?? "").Trim('[', ']'), address.Port ?? 0)); // Akka keeps the brackets of IPv6.
        });
        Receive<Action>(work => work());
        Receive<Tick>(_ => role.OnTick());
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartPeriodicTimer(Tick.Instance, Tick.Instance, TimeSpan.Zero, Second);

    private sealed record Tick
    {
        public static readonly Tick Instance = new();
    }
}
