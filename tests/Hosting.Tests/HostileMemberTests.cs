using System.Runtime.Serialization;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor;
using Akka.Dispatch.SysMsg;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Provisioning;

namespace Massif.Hosting.Tests;

/// <summary>What a machine can do to others that believe its key, or that look for another one at its address.</summary>
public sealed class HostileMemberTests : IDisposable
{
    private readonly FreePorts _ports = new();

    public void Dispose() => _ports.Dispose();

    /// <summary>Each is written as Akka itself writes it. Some of them would stop an actor, or the process.</summary>
    [Fact]
    public async Task Messages_of_Akka_do_not_get_in()
    {
        var (certificate, member) = NewMachine("m1");
        await using var system = MemberSystem.Start(member.Address, certificate, [], _ => new Answers());
        using var other = ActorSystem.Create("members", """
            akka {
              loglevel = OFF
              stdout-loglevel = OFF
              actor.provider = remote
              remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
            }
            """);
        object[] messages =
        [
            new Suspend(),
            PoisonPill.Instance,
            new Status.Failure(new InvalidOperationException("a type that the sender names")),
            new ActorSelectionMessage("word", [new SelectChildName("user"), new SelectChildName("work")]),
        ];
        var theirs = ((ExtendedActorSystem)other).Serialization;
        foreach (var message in messages)
        {
            var serializer = theirs.FindSerializerFor(message);
            var (bytes, manifest) = (serializer.ToBinary(message), Akka.Serialization.Serialization.ManifestFor(serializer, message));
            Assert.NotNull(theirs.Deserialize(bytes, serializer.Identifier, manifest));
            Assert.ThrowsAny<SerializationException>(() =>
                ((ExtendedActorSystem)system.Actors).Serialization.Deserialize(bytes, serializer.Identifier, manifest));
        }
    }

    [Fact]
    public async Task A_wrong_key_at_the_address_of_one_machine_does_not_end_the_work_with_the_others()
    {
        var ((own, core), (certificate, good), (_, away)) = (NewMachine("core1"), NewMachine("m1"), NewMachine("m2"));
        var (wrong, _) = NewMachine("m2");
        var answers = new Answers();
        await using var one = MemberSystem.Start(core.Address, own, [good, away], _ => answers);
        await using var two = MemberSystem.Start(good.Address, certificate, [core], system => new Echo(system));
        await using var stranger = MemberSystem.Start(away.Address, wrong, [core], system => new Echo(system));

        var shutdown = CoordinatedShutdown.Get(one.Actors);
        await Wait.UntilAsync(() =>
        {
            one.Send(away.Address, new(1, 1, default));
            return shutdown.ShutdownReason is not null; // Akka begins it when it meets a wrong certificate.
        });
        await shutdown.Run(CoordinatedShutdown.UnknownReason.Instance); // Waits for the end of the one that began.
        Assert.False(one.Completion.IsCompleted);
        Assert.True(one.ShowsOtherKey(away.Address));
        Assert.False(one.ShowsOtherKey(good.Address));

        await Wait.UntilAsync(() =>
        {
            one.Send(good.Address, new(1, 2, default));
            return answers.Last == 2;
        });
    }

    private (X509Certificate2 Certificate, MemberAddress Address) NewMachine(string id)
    {
        var (certificate, key, pin) = MemberOptions.MakeKeys("test", id, DateTimeOffset.UtcNow);
        return (X509Certificate2.CreateFromPem(certificate, key), new(id, new("127.0.0.1", _ports.Next()), pin));
    }

    private sealed class Answers : IMemberRole
    {
        private ulong _last;

        public ulong Last => Volatile.Read(ref _last);

        public void Take(MemberMessage message, HostPort from) => Volatile.Write(ref _last, message.Number);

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
}
