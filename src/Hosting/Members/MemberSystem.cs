using System.Globalization;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Remote.Transport.DotNetty;
using Massif.Configuration;
using Massif.Domain;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting.Members;

/// <summary>The actor system that a node and its members have in common, over TLS with pinned keys (decision 0021).</summary>
/// <remarks>It is apart from the one in which the node runs, and exists only where a node has members.</remarks>
public sealed class MemberSystem : IAsyncDisposable
{
    private const string Name = "members";
    private const string Entrance = "work"; // The actor for the messages of others.
    private const int FrameBytesMax = 8 * 1024 * 1024;

    private readonly ActorSystem _system;
    private readonly IActorRef _entrance;

    private readonly KeyRefusals _refusals;

    private MemberSystem(ActorSystem system, Func<MemberSystem, IMemberRole> role, KeyRefusals refusals)
    {
        (_system, _refusals) = (system, refusals);
        _entrance = system.ActorOf(Props.Create(() => new MemberActor(role(this))), Entrance);
    }

    /// <summary>Gets the task that ends with it.</summary>
    public Task Completion => _system.WhenTerminated;

    /// <summary>Gets the actor system.</summary>
    internal ActorSystem Actors => _system;

    /// <summary>Starts it.</summary>
    /// <param name="listen">Where it listens.</param>
    /// <param name="certificate">The own certificate with its key.</param>
    /// <param name="others">Whom it believes; no other key gets a connection.</param>
    /// <param name="role">Makes what takes the messages of the others.</param>
    /// <param name="file">The name of the file with their keys, for the log.</param>
    /// <param name="logger">Gets who was refused; null for nobody.</param>
    /// <exception cref="IOException">The address cannot be used.</exception>
    public static MemberSystem Start(
        HostPort listen,
        X509Certificate2 certificate,
        IReadOnlyCollection<MemberAddress> others,
        Func<MemberSystem, IMemberRole> role,
        string file = MemberList.FileName,
        ILogger? logger = null)
    {
        var config = ConfigurationFactory.ParseString(string.Create(CultureInfo.InvariantCulture, $$"""
            akka {
              loglevel = ERROR
              stdout-loglevel = OFF
              loggers = []
              log-dead-letters = off
              log-dead-letters-during-shutdown = off
              coordinated-shutdown.run-by-clr-shutdown-hook = off
              coordinated-shutdown.exit-clr = off
              # Akka begins it when one machine has a wrong certificate. The others still need this one.
              coordinated-shutdown.terminate-actor-system = off
              coordinated-shutdown.run-by-actor-system-terminate = off
              scheduler.implementation = "{{typeof(TimerScheduler).AssemblyQualifiedName}}"
              actor {
                provider = remote
                serializers {
                  members = "{{typeof(MemberSerializer).AssemblyQualifiedName}}"
                  json = "{{typeof(NoJson).AssemblyQualifiedName}}"
                  proto = "{{typeof(NoProtobuf).AssemblyQualifiedName}}"
                  daemon-create = "{{typeof(NoDeployment).AssemblyQualifiedName}}"
                  akka-containers = "{{typeof(NoContainers).AssemblyQualifiedName}}"
                  akka-misc = "{{typeof(NoOthers).AssemblyQualifiedName}}"
                  akka-system-msg = "{{typeof(NoSystemMessages).AssemblyQualifiedName}}"
                }
                serialization-bindings { "{{typeof(MemberMessage).AssemblyQualifiedName}}" = members }
              }
              remote {
                untrusted-mode = on
                retry-gate-closed-for = 1s
                dot-netty.tcp {
                  hostname = "{{listen.Host}}"
                  port = {{listen.Port}}
                  enable-ssl = on
                  tcp-reuse-addr = off
                  maximum-frame-size = {{FrameBytesMax}}b
                  send-buffer-size = {{FrameBytesMax}}b
                  receive-buffer-size = {{FrameBytesMax}}b
                }
              }
            }
            """));
        var refusals = new KeyRefusals(file, logger);
        var tls = new DotNettySslSetup(
            certificate,
            suppressValidation: false,
            requireMutualAuthentication: true,
            customValidator: (shown, _, peer, _, _) => shown is not null && Believes(others, shown, peer, refusals));
        try
        {
            return new(ActorSystem.Create(Name, ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(config), tls)), role, refusals);
        }
        catch (Exception taken) when (taken is not OutOfMemoryException)
        {
            throw new IOException($"cannot listen for members on {listen}: {CauseOf(taken).Message}", taken);
        }
    }

    /// <summary>Returns whether the machine at this address shows another key than the pinned one. Thread-safe.</summary>
    public bool ShowsOtherKey(HostPort address) => _refusals.Has(address);

    /// <summary>Returns how often the machine at this address has shown the pinned key to this one. Thread-safe.</summary>
    public long Met(HostPort address) => _refusals.Met(address);

    /// <summary>
    /// Gets who connected in the last half minute and was refused, because nobody has this key: the name that its certificate gives, which
    /// is not confirmed and may be empty, and its address. Thread-safe.
    /// </summary>
    public IReadOnlyList<(string Name, string Host)> Strangers => _refusals.Strangers;

    /// <summary>Sends a message to another machine. It is lost if that one does not answer. Thread-safe.</summary>
    public void Send(HostPort to, MemberMessage message) =>
        ((ExtendedActorSystem)_system).Provider
            .ResolveActorRef($"akka.ssl.tcp://{Name}@{to}/user/{Entrance}")
            .Tell(message, _entrance);

    /// <summary>Does something between two messages, on the same thread. Thread-safe.</summary>
    public void Post(Action work) => _entrance.Tell(work, ActorRefs.NoSender);

    /// <inheritdoc />
    public async ValueTask DisposeAsync() => await _system.Terminate();

    // The base of an AggregateException can have a cause too.
    private static Exception CauseOf(Exception failure) => failure.InnerException is { } cause ? CauseOf(cause) : failure;

    // Akka names a machine to which it connects as ssl.tcp://members@10.0.0.1:7950, and one that connects as [::ffff:10.0.0.1]:41426.
    private static HostPort? PlaceOf(string peer)
    {
        var place = MemberAddress.PlaceOf(peer[(peer.IndexOf('@', StringComparison.Ordinal) + 1)..]);
        return place?.Address is { IsIPv4MappedToIPv6: true } mapped ? place.Value with { Host = mapped.MapToIPv4().ToString() } : place;
    }

    // Who answers at the address of a machine must have its key. A machine may connect from any of its addresses.
    private static bool Believes(IReadOnlyCollection<MemberAddress> others, X509Certificate2 shown, string peer, KeyRefusals refusals)
    {
        var key = MemberAddress.KeyOf(shown);
        var owner = others.FirstOrDefault(other => other.Key == key);
        var address = PlaceOf(peer);
        var place = others.FirstOrDefault(other => other.Address == address);
        var isBelieved = owner is not null && (place is null || place == owner);
        if (!isBelieved) refusals.Add(NameIn(shown), address?.Host ?? peer, place);
        else if (place is not null) refusals.OnMet(place.Address);
        return isBelieved;
    }

    private static string NameIn(X509Certificate2 shown)
    {
        var name = shown.GetNameInfo(X509NameType.SimpleName, forIssuer: false);
        return MemberAddress.IsId(name) ? name : "";
    }
}
