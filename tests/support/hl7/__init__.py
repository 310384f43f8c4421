"""Hospitals' HL7 traffic, and the federations that receive it."""
