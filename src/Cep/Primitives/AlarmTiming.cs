using System.Buffers;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Why late events have withdrawn an alarm.</summary>
public enum AlarmWithdrawal : byte
{
    /// <summary>They have not.</summary>
    None,

    /// <summary>They connect it to another alarm of its rule and key, which now counts its events.</summary>
    Merged,

    /// <summary>With them, the rule no longer raises it.</summary>
    Refuted,
}

/// <summary>The effects of late delivery on a revision of an alarm.</summary>
/// <param name="LateSeconds">How long after it happened the rules got its latest event; 0 below <see cref="LateSecondsMin"/>.</param>
/// <param name="Withdrawal">Whether the revision is the last one, because the alarm is withdrawn.</param>
public readonly record struct AlarmTiming(long LateSeconds, AlarmWithdrawal Withdrawal = AlarmWithdrawal.None)
{
    /// <summary>The delay from which an alarm is late.</summary>
    public const long LateSecondsMin = 120;

    /// <summary>The delay after which an attack counts as over, so that its alarm blocks nothing.</summary>
    public const long OverSeconds = 900;

    /// <summary>Gets whether the attack was over when its events arrived.</summary>
    public bool IsOver => LateSeconds > OverSeconds;

    /// <summary>Gets whether the alarm is withdrawn.</summary>
    public bool IsWithdrawn => Withdrawal != AlarmWithdrawal.None;

    /// <summary>Gets whether the withdrawal closes the alarm. One that was raised on time stays open if it is refuted.</summary>
    public bool IsVoid => Withdrawal == AlarmWithdrawal.Merged || (IsWithdrawn && LateSeconds > 0);

    /// <summary>Returns when the rules got the last event, from when it happened. Both are nanoseconds since 1970 UTC.</summary>
    public long ReportedAt(long last) => long.CreateSaturating(last + ((Int128)LateSeconds * 1_000_000_000));

    /// <summary>Returns the timing of an event that the rules got at an agreed time. Both are nanoseconds since 1970 UTC.</summary>
    public static AlarmTiming Of(long happened, long now)
    {
        const long Second = 1_000_000_000;
        var seconds = (now / Second) - (happened / Second);
        return new(seconds < LateSecondsMin || now >= EventTime.Max ? 0 : seconds); // An engine without a clock has nothing late.
    }

    internal static AlarmTiming Read(ref BinaryFormReader reader) => new(reader.ReadInt64(), (AlarmWithdrawal)reader.ReadByte());

    internal void Write(IBufferWriter<byte> destination)
    {
        destination.WriteInt64(LateSeconds);
        destination.WriteByte((byte)Withdrawal);
    }
}
