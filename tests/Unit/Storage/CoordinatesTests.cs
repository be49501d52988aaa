using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

public sealed class CoordinatesTests
{
    [Theory]
    [InlineData("F/2.8, SS 100, ISO 100, GPS (-34.5678, 12.3456, 19), D 5m", true)]
    [InlineData("[color_md : default] [latitude: 12.345600] [longitude: -34.567800]", true)]
    [InlineData("$GPRMC,050607,A,1220.736,N,03434.068,W,0.1,0,040326,,*1F", true)]
    [InlineData("12°20'44\"N 34°34'04\"W 50km/h", true)]
    [InlineData("The euro rose from 1.0845, and 1.0912 was the high", false)]
    [InlineData("کشتی در این نقطه غرق شد: 54.3210, 10.1234", false)]
    [InlineData("Kiel 12° 14°, Bonn 15° 17°", false)]
    public void A_device_logs_positions_but_a_sentence_with_such_numbers_is_a_subtitle(string cue, bool isReading) =>
        Assert.Equal(isReading, Coordinates.IsReading(cue));
}
