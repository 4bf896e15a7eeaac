using System.Globalization;
using System.Text;

namespace Massif.Benchmarks;

/// <summary>JSON messages of 200 bytes with random values. Each carries its publisher and its sequence number.</summary>
internal static class SensorReadings
{
    /// <summary>The length of a message.</summary>
    public const int Bytes = 200;

    private const int Variants = 65_521; // Far more than a batch holds, so that compression finds no repeated message.
    private static readonly Range Id = 8..20;
    private static readonly byte[] All = Generate();

    /// <summary>Writes a message.</summary>
    public static void Write(Span<byte> message, int publisher, int number)
    {
        All.AsSpan(((publisher * 1301) + number) % Variants * Bytes, Bytes).CopyTo(message);
        (((long)publisher << 32) + number).TryFormat(message[Id], out _, "x12", CultureInfo.InvariantCulture);
    }

    /// <summary>Reads who published a message, and its sequence number.</summary>
    public static (int Publisher, int Number) Read(ReadOnlySpan<byte> message) =>
        message.Length == Bytes && long.TryParse(message[Id], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id)
            ? ((int)(id >> 32), (int)id)
            : throw new BenchException("a subscriber received a damaged message");

    private static byte[] Generate()
    {
        var (all, random) = (new byte[Variants * Bytes], new Random(1));
        string[] states = ["running", "idle", "starting", "maintenance"];
        for (var i = 0; i < Variants; i++)
        {
            var text = string.Create(
                CultureInfo.InvariantCulture,
                $"{{\"seq\":\"000000000000\",\"sensor\":\"pump-{random.Next(5000)}\",\"site\":\"plant-{random.Next(50)}\"," +
                $"\"state\":\"{states[random.Next(states.Length)]}\",\"temperature\":{random.NextDouble() * 90:F2}," +
                $"\"pressure\":{random.NextDouble() * 16:F3},\"flow\":{random.NextDouble() * 900:F1}," +
                $"\"uptime_seconds\":{random.Next(9_000_000)},\"trace\":\"{random.GetHexString(64, lowercase: true)}");
            Encoding.ASCII.GetBytes(text[..(Bytes - 2)] + "\"}", all.AsSpan(i * Bytes));
        }

        return all;
    }
}
