using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Tests.Registers;

public sealed class RegisterAdapterTests : IDisposable
{
    private const int Several = 2 * RegisterPage.ValuesMax;

    private readonly RegisterDomain _domain = new();

    public void Dispose() => _domain.Dispose();

    [Fact]
    public void Unused_registers_have_no_files_and_no_timers()
    {
        _domain.NextEpoch();
        Assert.Equal("Done", _domain.Read(0));
        Assert.All(_domain.Cores.Values, core => Assert.Equal((0, null), (core.Files.Count(), core.Protocol.NextDeadline)));
        Assert.Null(_domain.Gateways[0].NextDeadline);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Another_gateway_takes_a_thousand_sessions_over_and_fences_the_first()
    {
        Assert.Equal(RegisterOutcome.Done, _domain.Write(0, 1, "a", 1_000));
        _domain.Unreachable.Add(0);
        Assert.Equal("a", _domain.Read(1, 1_000));
        Assert.Equal(RegisterOutcome.Done, _domain.Write(1, 2, "b", 1_000));
        Assert.Equal(RegisterOutcome.Superseded, _domain.Write(0, 1, "c", 1_000));
    }

    [Fact]
    public void Only_durable_values_are_acknowledged_or_read()
    {
        _domain.Cores[0].Disk.IsStuck = _domain.Cores[1].Disk.IsStuck = true;
        Assert.Equal(RegisterOutcome.Unavailable, _domain.Write(0, 1, "a"));
        Assert.Equal("Unavailable", _domain.Read(1));
        _domain.Cores[0].Disk.IsStuck = false;
        Assert.Equal(RegisterOutcome.Done, _domain.Write(0, 2, "b"));
        CrashAll();
        Assert.Equal("b", _domain.Read(1));
    }

    [Fact]
    public void Full_disks_fail_a_write_at_once()
    {
        _domain.Cores[0].Disk.Medium.FreeBytes = _domain.Cores[1].Disk.Medium.FreeBytes = 0;
        var soon = _domain.Now.Now.PlusMilliseconds(100);
        Assert.Equal(RegisterOutcome.Unavailable, _domain.Write(0, 1, "a"));
        Assert.True(_domain.Now.Now < soon);
        Assert.Equal(1, _domain.Cores[0].Counters.Of("massif_register_errors_total{reason=\"full\"}").Value);
    }

    [Fact]
    public void A_signature_is_valid_in_the_next_epoch()
    {
        _domain.Unreachable.UnionWith([1, 2, 3]);
        _domain.Write(0, 1, "a");
        _domain.Unreachable.ExceptWith([1, 2]);
        _domain.NextEpoch();
        Assert.Equal("a", _domain.Read(1));
    }

    [Fact]
    public void Values_survive_the_replacement_of_every_node()
    {
        _domain.Write(0, 1, "a", Several);
        for (var node = 0; node < RegisterDomain.FirstCore + 4; node++) _domain.NextEpoch(replacedNode: node);
        _domain.Unreachable.Add(0); // A finished copy is not repeated after a restart.
        CrashAll();
        Assert.Equal("a", _domain.Read(1, Several));
    }

    [Fact]
    public void A_new_core_does_not_respond_before_it_has_copied()
    {
        _domain.Write(0, 1, "a");
        _domain.Unreachable.Add(0);
        _domain.NextEpoch(replacedNode: RegisterDomain.FirstCore + 3);
        CrashAll();
        Assert.Equal("Unavailable", _domain.Read(1));
        _domain.Unreachable.Clear();
        _domain.Pass(3_000);
        _domain.Unreachable.Add(0);
        Assert.Equal("a", _domain.Read(1));
    }

    [Fact]
    public void One_core_grows_to_four_with_the_values_of_a_former_gateway()
    {
        using var domain = new RegisterDomain(cores: 1);
        Assert.Equal(RegisterOutcome.Done, domain.Write(0, 1, "a", Several));
        domain.NextEpoch(cores: 4, replacedNode: 0);
        domain.Unreachable.Add(0);
        Assert.Equal("a", domain.Read(1, Several));
    }

    [Fact]
    public void The_remaining_cores_copy_when_one_is_removed()
    {
        using var domain = new RegisterDomain(cores: 5);
        domain.Write(0, 1, "a");
        domain.Unreachable.Add(0);
        domain.Write(0, 2, "b", Several);
        domain.Unreachable.Clear();
        domain.NextEpoch(cores: 4);
        Assert.Equal(Several, domain.Cores[0].Registers);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_core_with_a_lost_or_damaged_disk_copies_again(bool isLost)
    {
        _domain.Write(0, 1, "a", Several);
        var core = _domain.Cores[0];
        core.Disk.Medium.Flip(core.Files.Single(), 1_000);
        _domain.Start(0, isLost ? new() : core.Disk.Reopened());
        Assert.True(_domain.Cores[0].Registers < Several);
        _domain.Pass(3_000);
        Assert.Equal(Several, _domain.Cores[0].Registers);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_clock_step_expires_no_register(bool atBoot)
    {
        using var domain = new RegisterDomain(cores: 1);
        domain.Write(0, 1, "session");
        domain.Now = domain.Now with { WallNanoseconds = domain.Now.WallNanoseconds + (365 * 86_400_000_000_000) };
        if (atBoot) domain.Start(0, domain.Cores[0].Disk.Reopened());
        domain.Pass(140_000, step: 20_000);
        Assert.Equal(1, domain.Cores[0].Registers);
    }

    [Fact]
    public void The_log_is_compacted_and_expired_values_leave_it()
    {
        using var domain = new RegisterDomain(cores: 1);
        var large = new string('x', RegisterValue.DataBytesMax);
        for (var round = 1UL; round <= 30; round++) domain.Write(0, round, large, round == 1 ? 100 : 50);
        domain.Start(0, domain.Cores[0].Disk.Crash(new(1)));
        var core = domain.Cores[0];
        Assert.InRange(core.Files.Sum(core.Disk.LengthOf), 1, 3 << 20);
        Assert.Equal(large, domain.Read(1, 100));
        domain.Pass(3_700_000, step: 20_000);
        Assert.Equal((0, null), (core.Registers, core.Protocol.NextDeadline));
        Assert.InRange(core.Files.Sum(core.Disk.LengthOf), 1, 200);
    }

    [Fact]
    public void Truncated_extended_and_oversized_frames_are_malformed()
    {
        var (core, now) = (_domain.Cores[0].Protocol, _domain.Now);
        Check(value => RegisterFrames.Build(new RegisterRequest(1, default, value)), frame => core.OnGatewayFrame(new(0), frame, now));
        Check(value => RegisterFrames.Build(new RegisterPage(1, true, [value])), frame => core.OnFrame(new(1), frame, now));
        Check(
            value => RegisterFrames.Build(new RegisterResponse(1, RegisterStatus.Read, value)),
            frame => _domain.Gateways[0].OnFrame(new(0), frame));

        static SignedRegister Of(int bytes) => new(default, new(default, 0, new byte[bytes])) { Signer = 999, Signature = new byte[64] };

        static void Check(Func<SignedRegister, byte[]> build, Func<byte[], bool> accepts)
        {
            var frame = build(Of(10));
            Assert.True(accepts(frame));
            Assert.False(accepts([.. frame, 0]));
            Assert.False(accepts(build(Of(RegisterValue.DataBytesMax + 1))));

            // One prefix is the same message without a value.
            Assert.Single(Enumerable.Range(Frames.HeaderLength, frame.Length - Frames.HeaderLength), length => accepts(frame[..length]));
        }
    }

    private void CrashAll()
    {
        for (var i = 0; i < 4; i++) _domain.Start(i, _domain.Cores[i].Disk.Crash(new(i)));
    }
}
