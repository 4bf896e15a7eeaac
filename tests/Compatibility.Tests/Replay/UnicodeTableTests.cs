using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Massif.Compatibility.Tests.Replay;

public sealed class UnicodeTableTests
{
    /// <summary>Rules match with these tables, so cores on runtimes that differ in them could raise different alarms.</summary>
    [Fact]
    public void The_runtime_has_the_categories_and_cases_of_the_released_levels()
    {
        var table = Enumerable.Range(0, char.MaxValue + 1).Select(code => (char)code).Select(one =>
            $"{(int)CharUnicodeInfo.GetUnicodeCategory(one)} {(int)char.ToUpperInvariant(one)} {(int)char.ToLowerInvariant(one)}\n");
        Assert.Equal(
            "2c4be131ac37958c4ddc7dd99231943b28bcf45c639f270b11a3be51e83805ff",
            Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(string.Concat(table)))));
    }
}
