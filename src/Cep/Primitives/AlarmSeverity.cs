using System.Text.Json.Serialization;

namespace Massif.Cep;

/// <summary>The severity of an alarm, chosen by the author of the rule.</summary>
public enum AlarmSeverity : byte
{
    /// <summary>Can be examined later.</summary>
    [JsonStringEnumMemberName("low")]
    Low = 1,

    /// <summary>Should be examined on the same day.</summary>
    [JsonStringEnumMemberName("medium")]
    Medium = 2,

    /// <summary>Should be examined immediately.</summary>
    [JsonStringEnumMemberName("high")]
    High = 3,

    /// <summary>Should be examined immediately, at any time of day.</summary>
    [JsonStringEnumMemberName("critical")]
    Critical = 4,
}
