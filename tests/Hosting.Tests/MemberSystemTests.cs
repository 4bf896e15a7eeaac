using System.Collections.Concurrent;
using System.Runtime.Serialization;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Akka.Actor;
using Akka.Remote;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Provisioning;

namespace Massif.Hosting.Tests;

/// <summary>What gets from one machine of a node to another, and what does not.</summary>
public sealed class MemberSystemTests : IDisposable
{
    private readonly FreePorts _ports = new();

    public void Dispose() => _ports.Dispose();

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("localhost")]
    public async Task Machines_that_know_each_others_keys_exchange_messages(string host)
    {
        var ((own, core), (others, member)) = (NewMachine("core1", host), NewMachine("m1", host));
        var heard = new Heard();
        await using var one = MemberSystem.Start(core.Address, own, [member], _ => heard);
        await using var two = MemberSystem.Start(member.Address, others, [core], system => new Echo(system));
        await Wait.UntilAsync(() =>
        {
            one.Send(member.Address, new(7, ulong.MaxValue, "a word"u8.ToArray())); // The first can be lost: the other may just start.
            return !heard.Messages.IsEmpty;
        });
        Assert.True(heard.Messages.TryPeek(out var first));
        Assert.Equal((7, ulong.MaxValue, "a word", member.Address), first);
        own.Dispose();
        others.Dispose();
    }

    [Fact]
    public async Task A_sender_with_an_IPv6_address_has_the_one_of_the_files()
    {
        var (certificate, member) = NewMachine("m1");
        var heard = new Heard();
        await using var system = MemberSystem.Start(member.Address, certificate, [], _ => heard);
        var sender = ((ExtendedActorSystem)system.Actors).Provider.ResolveActorRef("akka.ssl.tcp://members@[2001:db8::1]:7950/user/work");
        system.Actors.ActorSelection("/user/work").Tell(new MemberMessage(1, 1, default), sender);
        await Wait.UntilAsync(() => !heard.Messages.IsEmpty);
        Assert.Equal(new("2001:db8::1", 7950), heard.Messages.Single().From);
        certificate.Dispose();
    }

    [Fact]
    public async Task A_machine_whose_key_is_not_listed_gets_no_connection()
    {
        var ((certificate, member), (_, core), (own, stranger)) = (NewMachine("m1"), NewMachine("core1"), NewMachine("core1"));
        var heard = new Heard();
        await using var one = MemberSystem.Start(member.Address, certificate, [core], _ => heard);
        await using var two = MemberSystem.Start(stranger.Address, own, [member], system => new Echo(system));
        var refused = new TaskCompletionSource();
        var listener = two.Actors.ActorOf(Props.Create(() => new Listener(refused)));
        two.Actors.EventStream.Subscribe(listener, typeof(AssociationErrorEvent));
        two.Send(member.Address, new(1, 1, default));
        await refused.Task.WaitAsync(Wait.Hang);
        Assert.Empty(heard.Messages);
    }

    /// <summary>The sender of a message chooses the serializer. Some of Akka's make whatever type the bytes name.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(-5)]
    public async Task No_other_messages_get_in_whichever_serializer_the_sender_names(int serializer)
    {
        var (certificate, member) = NewMachine("m1");
        await using var system = MemberSystem.Start(member.Address, certificate, [], started => new Echo(started));
        var bytes = Encoding.UTF8.GetBytes($$"""{"$type":"{{typeof(Trap).AssemblyQualifiedName}}"}""");
        foreach (var manifest in new[] { typeof(Trap).AssemblyQualifiedName!, "" })
        {
            Assert.ThrowsAny<SerializationException>(() =>
                ((ExtendedActorSystem)system.Actors).Serialization.Deserialize(bytes, serializer, manifest));
        }

        Assert.Equal(0, Trap.Made);
    }

    [Fact]
    public void A_port_that_another_program_uses_is_named()
    {
        var (certificate, member) = NewMachine("m1");
        using var taken = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, member.Address.Port);
        _ports.Dispose(); // It holds the port too.
        taken.Start();
        var refusal = Assert.Throws<IOException>(() => MemberSystem.Start(member.Address, certificate, [], system => new Echo(system)));
        Assert.StartsWith($"cannot listen for members on {member.Address}: ", refusal.Message, StringComparison.Ordinal);
        certificate.Dispose();
    }

    private (X509Certificate2 Certificate, MemberAddress Address) NewMachine(string id, string host = "127.0.0.1")
    {
        var (certificate, key, pin) = MemberOptions.MakeKeys("test", id, DateTimeOffset.UtcNow);
        return (X509Certificate2.CreateFromPem(certificate, key), new(id, new(host, _ports.Next()), pin));
    }

    private sealed class Heard : IMemberRole
    {
        public ConcurrentQueue<(int Kind, ulong Number, string Text, HostPort From)> Messages { get; } = [];

        public void Take(MemberMessage message, HostPort from) =>
            Messages.Enqueue((message.Kind, message.Number, Encoding.UTF8.GetString(message.Body.Span), from));

        public void OnTick()
        {
            // It only listens.
        }
    }

    private sealed class Echo(MemberSystem system) : IMemberRole
    {
        public void Take(MemberMessage message, HostPort from) => system.Send(from, message);

        public void OnTick()
        {
            // It only answers.
        }
    }

    private sealed class Listener : ReceiveActor
    {
        public Listener(TaskCompletionSource heard) => Receive<AssociationErrorEvent>(_ => heard.TrySetResult());
    }

    public sealed class Trap
    {
        public Trap() => Made++;

        public static int Made { get; private set; }
    }
}
