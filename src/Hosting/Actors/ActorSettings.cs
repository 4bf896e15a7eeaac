using Akka.Configuration;

namespace Massif.Hosting;

/// <summary>The configuration of a node's actor system.</summary>
public static class ActorSettings
{
    internal const string HostDispatcher = "massif.host-dispatcher";
    internal const string HostMailbox = "massif.host-mailbox";
    internal const string OwnThreadDispatcher = "massif.own-thread-dispatcher";

    /// <summary>Gets the settings that differ from the defaults of Akka.</summary>
    public static Config Config { get; } = ConfigurationFactory.ParseString($$"""
        akka {
          loglevel = WARNING
          stdout-loglevel = OFF
          log-dead-letters = off # Messages to a host that has ended; its inboxes inform the senders.
          log-dead-letters-during-shutdown = off

          # The Generic Host stops the node and gives the exit code.
          coordinated-shutdown.run-by-clr-shutdown-hook = off
          coordinated-shutdown.exit-clr = off

          scheduler.implementation = "{{typeof(TimerScheduler).AssemblyQualifiedName}}"
        }
        massif {
          host-dispatcher.type = "{{typeof(HostDispatcherConfigurator).AssemblyQualifiedName}}"
          own-thread-dispatcher.type = PinnedDispatcher
          host-mailbox.mailbox-type = "{{typeof(TurnMailbox).AssemblyQualifiedName}}"
        }
        """);
}
