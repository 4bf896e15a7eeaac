using System.Text.Json.Serialization;

namespace Massif.Domain;

/// <summary>What a person may do in a console. Each role includes those before it.</summary>
public enum PersonRole : byte
{
    /// <summary>Reads and searches.</summary>
    [JsonStringEnumMemberName("viewer")]
    Viewer,

    /// <summary>Also works with alarms, decides the rules for them, and proposes commands to edges.</summary>
    [JsonStringEnumMemberName("analyst")]
    Analyst,

    /// <summary>Also decides the outputs, and what edges have to do.</summary>
    [JsonStringEnumMemberName("operator")]
    Operator,

    /// <summary>Also decides who may do what.</summary>
    [JsonStringEnumMemberName("administrator")]
    Administrator,
}
