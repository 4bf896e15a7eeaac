using System.Buffers;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;

namespace Massif.Reb.Tests.Kernel;

/// <summary>A state that is written in parts has the same bytes as one that is written in a single buffer.</summary>
public sealed class PartWriterTests
{
    [Theory]
    [InlineData(0, 0)]
    [InlineData(3, 300)]
    [InlineData(PartWriter.PartBytes - 6, 10)] // The inner prefix does not fit into the first part.
    [InlineData(PartWriter.PartBytes + 1, (2 * PartWriter.PartBytes) + 1)]
    public void Nested_lengths_are_filled_in_before_their_parts_are_passed_on(int before, int inner)
    {
        var (head, body) = (new byte[before], new byte[inner]);
        new Random(1).NextBytes(head);
        new Random(2).NextBytes(body);
        byte[] section = [.. head, .. BitConverter.GetBytes(inner), .. body];
        byte[] expected = [.. BitConverter.GetBytes(section.Length), .. section, .. BitConverter.GetBytes(before), .. head];

        var parts = new List<byte[]>();
        var writer = new PartWriter(part => parts.Add(part.ToArray()));
        Write(writer);
        writer.End();
        Assert.Equal(Digest.Of(expected), Digest.Of([.. parts.SelectMany(part => part)]));
        Assert.All(parts, part => Assert.InRange(part.Length, 1, PartWriter.PartBytes));

        var whole = new ArrayBufferWriter<byte>();
        Write(whole);
        Assert.Equal(Digest.Of(expected), Digest.Of(whole.WrittenSpan));
        Assert.Equal((Digest.Of(expected), expected.Length), (PartWriter.DigestOf(Write, out var length), length));

        void Write(IBufferWriter<byte> destination)
        {
            LengthPrefix.Write(destination, outer =>
            {
                outer.Write(head);
                LengthPrefix.Write(outer, nested => nested.Write(body));
            });
            LengthPrefix.Write(destination, next => next.Write(head));
        }
    }
}
