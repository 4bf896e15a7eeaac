using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Cep;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Mis.Core.Tests;

/// <summary>What a core does with alarms that are late, or that late events withdraw.</summary>
public sealed class LateAlarmTests : IDisposable
{
    private readonly ReactingCore _core = new(
        "rules: [{id: guessing, version: 1, title: T, where: event.outcome == failure, key: [source.ip], threshold: 3, "
        + "close_seconds: 14400, reaction: {deny: source.ip, for: 1h, mode: on}}]");

    private Alarm Latest => _core.Host.Correlation.Store.After(0, 100).Alarms[^1].Read();

    public void Dispose() => _core.Dispose();

    [Theory]
    [InlineData(600, 1)]
    [InlineData(1_000, 0)]
    public void An_attack_that_is_over_blocks_nothing_until_it_goes_on(long lateSeconds, int commands)
    {
        _core.LateLogins(100 + lateSeconds, 100, 3);
        Assert.Equal((1, commands), (_core.Host.Correlation.Store.Alarms, _core.Commands.Count));
        _core.Logins(2_000, 6);
        Assert.Equal((1, 1), (_core.Host.Correlation.Store.Alarms, _core.Commands.Count));
    }

    [Theory]
    [InlineData(0, AlarmWithdrawal.Merged, AlarmState.Closed)]
    [InlineData(0, AlarmWithdrawal.Refuted, AlarmState.Open)]
    [InlineData(600, AlarmWithdrawal.Refuted, AlarmState.Closed)]
    public void A_refutation_closes_only_an_alarm_that_was_late(long lateSeconds, AlarmWithdrawal reason, AlarmState state)
    {
        _core.LateLogins(103 + lateSeconds, 100, 3);
        _core.Host.Correlation.OnAlarm(WithdrawalOf(Latest, reason));
        Assert.Equal(state, _core.Host.Triage.Find($"{Latest.Id}")?.State ?? AlarmState.Open);
        Assert.Equal(CommandStage.Sent, Assert.Single(_core.Commands).State);

        var json = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(json)) AlarmJson.Write(writer, Latest);
        var shown = AlarmInfo.Parse(Encoding.UTF8.GetString(json.WrittenSpan));
        Assert.Equal((reason, state == AlarmState.Closed), (shown.Timing.Withdrawal, shown.Timing.IsVoid));
    }

    [Fact]
    public void The_withdrawal_of_an_alarm_that_is_not_stored_is_dropped()
    {
        var withdrawal = WithdrawalOf(Alarm.Of(BuiltInRule.WrongTime, "web-1", 0), AlarmWithdrawal.Merged);
        Assert.Null(Record.Exception(() => _core.Host.Correlation.OnAlarm(withdrawal)));
        Assert.Equal(0, _core.Host.Correlation.Store.Count);
    }

    // Only the engine makes further revisions, so this changes the number after the ID in the binary form.
    private static Alarm WithdrawalOf(Alarm alarm, AlarmWithdrawal reason)
    {
        var bytes = alarm.WithTiming(new(3_600, reason)).ToBytes();
        bytes[bytes.AsSpan().LastIndexOf(Convert.FromHexString($"{alarm.Id}")) + AlarmId.Length]++;
        return Alarm.Read(bytes);
    }
}
