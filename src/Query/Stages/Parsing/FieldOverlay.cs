namespace Massif.Query.Stages;

/// <summary>A stage that changes every field. Only named fields have slots, so it learns of each when a later stage names it.</summary>
/// <param name="removals">How many of the scope's removals come before it.</param>
/// <param name="addsFields">Whether it gives values to fields that rows lack before it.</param>
/// <param name="change">Makes the stage change the field with a name, a slot and an offset in the query, and returns the new slot.</param>
internal sealed class FieldOverlay(int removals, bool addsFields, Func<string, int, int, int> change)
{
    private readonly Dictionary<(string FullName, int Source), int> _slots = [];

    public int Removals => removals;

    public bool AddsFields => addsFields;

    /// <summary>Returns the slot that a field has after the stage.</summary>
    public int SlotOf(string name, int source, int at)
    {
        var key = (EventInputs.FullName(name), source);
        if (!_slots.TryGetValue(key, out var slot)) _slots[key] = slot = change(name, source, at);
        return slot;
    }
}
