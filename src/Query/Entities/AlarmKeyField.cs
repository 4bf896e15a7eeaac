namespace Massif.Query;

/// <summary>One field in the key of an alarm.</summary>
/// <param name="Field">ECS name of the field.</param>
/// <param name="Value">Its value; bytes that are not UTF-8 appear as U+FFFD.</param>
public readonly record struct AlarmKeyField(string Field, string Value);
