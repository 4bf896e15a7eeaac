using System.Buffers;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The <see cref="BinaryForm"/> of an alarm's ID.</summary>
internal static class AlarmIdForm
{
    public static void WriteId(this IBufferWriter<byte> destination, AlarmId id)
    {
        id.Write(destination.GetSpan(AlarmId.Length));
        destination.Advance(AlarmId.Length);
    }

    public static AlarmId ReadId(this ref BinaryFormReader reader) => AlarmId.Read(reader.Take(AlarmId.Length));
}
