using System.Net;
using System.Net.Sockets;
using MaxMind.Db;

namespace Massif.Mis.Edge.Processing.GeoIp;

/// <summary>A copy of an MMDB file in memory. Mapping the file itself would crash the process when someone truncates it.</summary>
internal sealed class GeoIpDatabase : IDisposable
{
    private const int MetadataBytesMax = 128 * 1024; // By the format's specification.
    private const int SampledNetworks = 200;
    private const int TarMagicAt = 257;
    private const long BytesMax = 4L << 30;

    private readonly Reader _reader;
    private readonly bool _isNested;

    private GeoIpDatabase(Reader reader)
    {
        _reader = reader;
        Built = new(reader.Metadata.BuildDate);
        var sample = reader.FindAll<Dictionary<string, object>>(cacheSize: SampledNetworks).Take(SampledNetworks).ToList();
        _isNested = sample.Exists(network => network.Data.GetValueOrDefault("country") is IDictionary<string, object>);
        if (sample.TrueForAll(network => Find(network.Start) == default))
            throw new InvalidDataException("has no countries, cities or AS numbers in a supported layout");
    }

    /// <summary>Gets when the vendor built it.</summary>
    public DateTimeOffset Built { get; }

    /// <summary>Reads a file, and checks its metadata and its first records.</summary>
    /// <exception cref="InvalidDataException">The file is unusable; the message says why.</exception>
    public static GeoIpDatabase Load(Stream file)
    {
        CheckFormat(file);
        Reader? reader = null;
        try
        {
            return new(reader = new(file));
        }
        catch (Exception e) // For corrupt data the library throws many kinds, including argument and cast exceptions.
        {
            reader?.Dispose();
            if (e is InvalidDataException or IOException) throw;
            throw new InvalidDataException($"is corrupt or has an unsupported layout: {e.Message}", e);
        }
    }

    /// <summary>Looks up an address. A corrupt record can cause any exception.</summary>
    public GeoIpResult Find(IPAddress address)
    {
        // The library would take the first 32 bits for an IPv4 address.
        if (_reader.Metadata.IPVersion == 4 && address.AddressFamily == AddressFamily.InterNetworkV6) return default;
        return (_isNested ? _reader.Find<NestedRecord>(address)?.Result : _reader.Find<FlatRecord>(address)?.Result) ?? default;
    }

    /// <inheritdoc />
    public void Dispose() => _reader.Dispose();

    private static void CheckFormat(Stream file)
    {
        if (file.Length > BytesMax) throw new InvalidDataException("is larger than 4 GiB");
        var bytes = new byte[Math.Min(file.Length, MetadataBytesMax)];
        file.ReadExactly(bytes);
        var isTar = bytes.Length > TarMagicAt && bytes.AsSpan(TarMagicAt).StartsWith("ustar"u8);
        if (isTar || bytes is [0x1F, 0x8B, 8, ..] or [(byte)'P', (byte)'K', 3, 4, ..])
            throw new InvalidDataException("is an archive; extract the .mmdb file from it");
        file.Seek(-bytes.Length, SeekOrigin.End);
        file.ReadExactly(bytes);
        file.Position = 0;
        ReadOnlySpan<byte> marker = [0xAB, 0xCD, 0xEF, .. "MaxMind.com"u8];
        if (bytes.AsSpan().IndexOf(marker) < 0) throw new InvalidDataException("is truncated or not an MMDB file");
    }
}
