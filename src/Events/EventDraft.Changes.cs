using System.Numerics;

namespace Massif.Events;

/// <content>Changes values that are already there.</content>
public sealed partial class EventDraft
{
    /// <summary>
    /// Leaves out the longest texts while the fields share too many bytes. An event that became shorter may have fewer of them.
    /// </summary>
    private void KeepFieldLimit()
    {
        while (_fieldBytes > EventFormat.FieldBytesMax(AreaLength))
        {
            var longest = -1;
            for (var rest = _mask & ~EventFormat.NumberFields; rest != 0; rest &= rest - 1)
            {
                var field = BitOperations.TrailingZeroCount(rest);
                if (longest < 0 || _second[field] > _second[longest]) longest = field;
            }

            _fieldBytes -= (int)_second[longest];
            _mask &= ~(1UL << longest);
            Flags |= EventFlags.FieldOverLimit;
        }
    }
}
