using System.Text;
using System.Text.RegularExpressions;
using Massif.Events;

namespace Massif.Query.Highlights;

/// <summary>Marks the addresses of a network, in any spelling.</summary>
internal sealed partial class AddressFinder(IpAddress first, IpAddress last) : ITextFinder
{
    public void Mark(string text, TextMarks marks)
    {
        if (!marks.TrySpend(text.Length)) return;
        foreach (var found in (first.IsIPv4 ? Ipv4() : Ipv6()).EnumerateMatches(text))
        {
            var written = Encoding.ASCII.GetBytes(text, found.Index, found.Length);
            if (IpAddress.TryParse(written, out var address) && address.Value >= first.Value && address.Value <= last.Value)
                marks.Add(found.Index, found.Length);
        }
    }

    [GeneratedRegex(@"(?<![0-9]\.?)[0-9]{1,3}(\.[0-9]{1,3}){3}(?![0-9])")]
    private static partial Regex Ipv4();

    [GeneratedRegex("(?<![0-9A-Fa-f])(?>[0-9A-Fa-f]{0,4}(::?[0-9A-Fa-f]{1,4}){1,7}(::)?)")]
    private static partial Regex Ipv6();
}
