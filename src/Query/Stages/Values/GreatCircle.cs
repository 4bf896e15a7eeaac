using System.Globalization;

namespace Massif.Query.Stages;

/// <summary>Distances on the Earth. Decimals are integer arithmetic, so all machines get the same digits.</summary>
internal static class GreatCircle
{
    private const decimal Pi = 3.14159265358979323846m, EarthRadius = 6_371m;
    private const int SeriesTerms = 12;

    /// <summary>Returns the whole kilometers between two texts such as <c>57.7,11.97</c>; null if one is no such location.</summary>
    public static long? Kilometers(string from, string to)
    {
        if (RadiansOf(from) is not var (latitude, longitude) || RadiansOf(to) is not var (otherLatitude, otherLongitude)) return null;
        var cosineOfLatitudes = Sine((Pi / 2) - latitude) * Sine((Pi / 2) - otherLatitude);
        var wanted = Haversine(otherLatitude - latitude) + (cosineOfLatitudes * Haversine(otherLongitude - longitude));

        // The haversine rises with the distance, so a binary search replaces the arcsine.
        var low = 0L;
        var high = (long)(Pi * EarthRadius);
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (Haversine((middle + 0.5m) / EarthRadius) < wanted) low = middle + 1;
            else high = middle;
        }

        return low;
    }

    private static (decimal Latitude, decimal Longitude)? RadiansOf(string location)
    {
        if (location.Split(',', 3) is not [var first, var second]) return null;
        if (!TryParse(first, out var latitude) || !TryParse(second, out var longitude)) return null;
        return Math.Abs(latitude) <= 90 && Math.Abs(longitude) <= 180 ? (latitude * Pi / 180, longitude * Pi / 180) : null;
    }

    private static bool TryParse(string text, out decimal degrees) =>
        decimal.TryParse(text, NumberStyles.Float & ~NumberStyles.AllowExponent, CultureInfo.InvariantCulture, out degrees);

    private static decimal Haversine(decimal angle)
    {
        var sine = Sine(angle / 2);
        return sine * sine;
    }

    // Taylor's series, which is exact to 12 digits between minus pi and pi.
    private static decimal Sine(decimal angle)
    {
        var term = angle;
        var sum = angle;
        for (var n = 1; n < SeriesTerms; n++)
        {
            term = -term * angle * angle / (2 * n * ((2 * n) + 1));
            sum += term;
        }

        return sum;
    }
}
