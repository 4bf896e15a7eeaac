namespace Massif.Get.Parsers;

/// <summary>The parts of a request target, <c>/a?b=c</c> or <c>https://www.example.org/a?b=c</c>. Missing ones are empty.</summary>
internal readonly ref struct UriParts
{
    public UriParts(ReadOnlySpan<byte> value)
    {
        if (SchemeLength(value) is > 0 and var scheme)
        {
            value = value[scheme..];
            var end = value.IndexOfAny((byte)'/', (byte)'?') is >= 0 and var at ? at : value.Length;
            Host = HostOf(value[..end]);
            Path = "/"u8;
            value = value[end..];
        }

        var query = value.IndexOf((byte)'?');
        if (query != 0 && !value.IsEmpty) Path = query < 0 ? value : value[..query];
        if (query >= 0) Query = value[(query + 1)..];
    }

    public ReadOnlySpan<byte> Host { get; }

    public ReadOnlySpan<byte> Path { get; }

    public ReadOnlySpan<byte> Query { get; }

    /// <summary>Returns the length of a leading scheme including "://", or 0.</summary>
    public static int SchemeLength(ReadOnlySpan<byte> value)
    {
        var letters = 0;
        while (letters < value.Length && char.IsAsciiLetter((char)value[letters])) letters++;
        return letters > 0 && value[letters..].StartsWith("://"u8) ? letters + "://"u8.Length : 0;
    }

    /// <summary>Returns the host without a user name and port. An address of IPv6 has brackets.</summary>
    public static ReadOnlySpan<byte> HostOf(ReadOnlySpan<byte> authority)
    {
        authority = authority[(authority.LastIndexOf((byte)'@') + 1)..];
        if (authority.StartsWith("["u8) && authority.IndexOf((byte)']') is > 0 and var end) return authority[1..end];
        return authority.IndexOf((byte)':') is >= 0 and var port ? authority[..port] : authority;
    }
}
