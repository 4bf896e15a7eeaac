using System.Text;
using Massif.Query;

namespace Massif.Cep.Tests;

/// <summary>The index must report exactly the needles that a plain search finds.</summary>
public sealed class NeedleIndexTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(12)]
    [InlineData(200)]
    public void Each_needle_is_found_once_at_any_position_and_in_any_case(int count)
    {
        var random = new Random(count);
        string Text(int length) => string.Concat(Enumerable.Range(0, length).Select(_ => "abpzABPZ@[`{/.09\u20ac"[random.Next(17)]));
        for (var round = 0; round < 30; round++)
        {
            var needles = Enumerable.Range(0, count).Select(_ => Text(random.Next(3, 7))).ToArray();
            var index = new NeedleIndex([.. needles.Select(needle => Encoding.UTF8.GetBytes(needle.ToLowerInvariant()))]);
            for (var before = 0; before < 40; before++)
            {
                var text = Text(before) + needles[random.Next(count)] + Text(random.Next(3) * random.Next(12));
                var found = new List<int>();
                index.Any(Encoding.UTF8.GetBytes(text), found, static (list, number, _) =>
                {
                    list.Add(number);
                    return false;
                }, out _);
                var expected = Enumerable.Range(0, count).Where(i => text.Contains(needles[i], StringComparison.OrdinalIgnoreCase));
                Assert.Equal(expected, found.Order());
            }
        }
    }
}
