@_exported import Moment
